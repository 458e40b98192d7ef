# Runs the collector and the usual exports against the stand-ins, and writes what PowerShell made of them into $Folder.
param([string]$Collector, [string]$Folder)

$ErrorActionPreference = 'Stop'
$PSStyle.OutputRendering = 'PlainText'

$tokens = $null
$tree = [Management.Automation.Language.Parser]::ParseFile($Collector, [ref]$tokens, [ref]$null)
$newer = $tokens | Where-Object Kind -In AndAnd, OrOr, QuestionMark, QuestionQuestion, QuestionQuestionEquals, QuestionDot, QuestionLBracket, Clean
if ($newer) { throw "Windows PowerShell 5.1 lacks $($newer.Text)." }
$tree.FindAll({ $args[0] -is [Management.Automation.Language.CommandAst] }, $true) | ForEach-Object { $_.GetCommandName() } |
    Where-Object { $_ } | Sort-Object -Unique | Set-Content "$Folder/collector-commands.txt"

# The requirements are for Windows PowerShell on a node. A runspace of its own can have the language of App Control.
$script = (Get-Content -Raw $Collector) -replace '(?m)^#Requires.*$'
function Invoke-Collector([string]$Case, [string]$Path, [string]$Answer = 'y') {
    $shell = [powershell]::Create()
    $shell.Runspace.LanguageMode = 'FullLanguage'
    [void]$shell.AddScript("& '$PSScriptRoot/stand-ins.ps1' $Case; function global:Read-Host { '$Answer' }; function global:Get-Cluster { throw 'PowerCLI answered.' }").Invoke()
    $shell.Commands.Clear()
    $shell.Runspace.LanguageMode = 'ConstrainedLanguage'
    $shell.AddScript($script, $true).AddParameter('Path', $Path).Invoke()
    $shell.Streams.Warning | Write-Warning
}

function Assert-Refused([string]$Path, [string]$Words) {
    try { Invoke-Collector one-node $Path n } catch { if ("$_" -like "*$Words*") { return } else { throw } }
    throw "The collector wrote $Path."
}

foreach ($case in 'one-node', 'silent-node', 'weak', 'replicas', 'whole') { Invoke-Collector $case "$Folder/collector-$case.txt" }
# One line for each planted value: its name, then the file.
$planted = "$Folder/collector-planted.txt"
$lines = foreach ($plant in (& "$PSScriptRoot/plants.ps1").Keys) {
    $null = Invoke-Collector "pair $plant" $planted
    "$plant $((Get-Content $planted).Trim() -join '')"
}
$lines | Set-Content $planted
Assert-Refused "$Folder/collector-whole.txt" 'was not replaced'
Assert-Refused "$Folder/missing/inventory.json" 'does not exist'
& "$PSScriptRoot/stand-ins.ps1" whole

# What a console shows after these commands.
function Write-Session([string]$Name, [int]$Width, [string[]]$Commands) {
    $Commands | ForEach-Object { "PS C:\> $_"; Invoke-Expression $_ | Out-String -Width $Width } | Set-Content "$Folder/$Name.txt"
}

$all = 'Get-Cluster', 'Get-ClusterNode', 'Get-ClusterQuorum', 'Get-ClusterGroup', 'Get-ClusterNetwork',
    'Get-VMHost -ComputerName (Get-ClusterNode).Name', 'Get-VM -ComputerName (Get-ClusterNode).Name'
Write-Session json 200 $all.ForEach{ "$_ | ConvertTo-Json -WarningAction Ignore" }
Write-Session csv 400 $all.ForEach{ "$_ | ConvertTo-Csv -IncludeTypeInformation -Delimiter ';'" }
Write-Session lists 48 $all.ForEach{ "$_ | Format-List" }

$columns = "Name, State, @{ n = 'MemoryAssigned(M)'; e = { `$_.MemoryAssigned / 1MB }; f = '0' }"
$tables = 'Get-Cluster | Format-Table Name', 'Get-ClusterNode | Format-Table Name, State', 'Get-ClusterQuorum | Format-Table',
    'Get-ClusterGroup | Format-Table Name, OwnerNode, State'
Write-Session tables 120 ($tables + (1..3).ForEach{ "Get-VM -ComputerName HV$_ | Format-Table $columns" })

$narrow = "@{ e = 'Name'; w = 16 }, State, @{ e = 'MemoryStartup'; w = 11 }, ComputerName"
Write-Session wrapped 80 "Get-VM -ComputerName HV1, HV2, HV3 | Format-Table $narrow -Wrap"
Write-Session cut 80 "Get-VM -ComputerName HV1, HV2, HV3 | Format-Table $narrow", $tables[3]
Get-VM -ComputerName HV1 | Format-Table Name, State | Export-Csv "$Folder/formatted.txt"
