/** The cmdlets that make objects and show their members. */
import { toText, typeNameOf } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { objectType } from '../language/members/builtin.ts';
import { creatorOf, isPrincipal, toCustomObject } from '../language/members/casts.ts';
import { toPrincipal } from '../language/members/identity.ts';
import { asObject, getProperty, propertyNames, spellingOf } from '../language/members/members.ts';
import { ANY } from '../language/members/methods.ts';
import { PsObject } from '../language/object-type.ts';
import { CustomObject, isNull, type Value } from '../language/values.ts';
import { compareText } from '../language/values/collation.ts';
import { wildcard } from '../language/wildcard.ts';
import { gatheringSteps, INPUT, SWITCH, utility } from './define.ts';

function creator(typeName: string, argument: Value): () => Value {
  if (isPrincipal(typeName)) return () => toPrincipal(argument);
  if (argument !== undefined)
    throw new NotSimulated(`New-Object ${typeName} is not supported with -ArgumentList.`);
  const create = creatorOf(typeName);
  if (create) return create;
  throw new NotSimulated(
    `New-Object ${typeName} is not supported. It creates only PSObject, Object, Hashtable, ArrayList, List[T], StringCollection and WindowsPrincipal.`,
  );
}

const newObject = utility({
  name: 'New-Object',
  summary: 'Creates a custom object, a hashtable or a list.',
  example: "New-Object PSObject -Property @{ Name = 'SQL01' }",
  parameters: {
    TypeName: { type: 'string', position: 0, mandatory: true },
    ArgumentList: { type: 'any', position: 1, aliases: ['Args'], help: 'Only for a WindowsPrincipal.' },
    Property: { type: 'hashtable' },
  },
  check: (args) => {
    if (args.TypeName !== undefined) creator(args.TypeName, args.ArgumentList);
  },
  run({ TypeName, ArgumentList, Property }, call) {
    const created = creator(TypeName, ArgumentList)();
    if (!Property) return call.writeWhole(created);
    if (!/ps(custom)?object$/i.test(TypeName))
      throw new NotSimulated('-Property is supported only for PSObject.');
    return toCustomObject(Property);
  },
});

export function addNote(target: CustomObject | PsObject, name: string, value: Value): void {
  if (target instanceof CustomObject) target.set(name, value);
  else (target.notes ??= new Map()).set(name.toLowerCase(), { key: name, value });
}

const addMember = utility({
  name: 'Add-Member',
  summary: 'Adds a property to an object.',
  example: '$Row | Add-Member -MemberType NoteProperty -Name Site -Value North',
  parameters: {
    MemberType: { type: 'string', position: 0, values: ['NoteProperty'], aliases: ['Type'] },
    Name: { type: 'string', position: 1, mandatory: true, aliases: ['NotePropertyName'] },
    Value: { type: 'any', position: 2, mandatory: true, aliases: ['NotePropertyValue'] },
    PassThru: SWITCH,
    Force: SWITCH,
    InputObject: { ...INPUT, mandatory: true },
  },
  run({ Name, Value, PassThru, Force, InputObject: target }) {
    if (!(target instanceof CustomObject || target instanceof PsObject))
      throw new NotSimulated(`Add-Member is not supported for ${typeNameOf(target)}.`);
    if (!Force && spellingOf(target, Name) !== undefined)
      throw new ShellError(
        `Cannot add a member with the name "${Name}" because a member with that name already exists. To overwrite the member anyway, add the Force parameter to your command.`,
        { category: 'InvalidOperation', id: 'MemberAlreadyExists' },
      );
    addNote(target, Name, Value);
    return PassThru ? target : undefined;
  },
});

type Described = { TypeName: string; Name: string; MemberType: string; Definition: string };

const MEMBER = objectType<Described>({
  name: 'Microsoft.PowerShell.Commands.MemberDefinition',
  text: (it) => it.Definition,
  properties: {
    TypeName: (it) => it.TypeName,
    Name: (it) => it.Name,
    MemberType: (it) => it.MemberType,
    Definition: (it) => it.Definition,
  },
  table: ['Name', 'MemberType', 'Definition'],
  groupBy: 'TypeName',
});

const SHORT_TYPES = new Map(
  Object.entries({
    String: 'string',
    Int32: 'int',
    Int64: 'long',
    Boolean: 'bool',
    Double: 'double',
    DateTime: 'datetime',
    TimeSpan: 'timespan',
  }).map(([name, short]) => [`System.${name}`, short]),
);

const shortType = (value: Value): string =>
  isNull(value) ? 'object' : (SHORT_TYPES.get(typeNameOf(value)) ?? typeNameOf(value));

async function membersOf(item: Value, context: unknown): Promise<Described[]> {
  const { type } = asObject(item);
  const TypeName = typeNameOf(item);
  const members = [...new Map([...ANY.methods, ...type.methods]).values()].map(
    ({ name, signature, takes }) => ({
      TypeName,
      Name: name,
      MemberType: 'Method',
      Definition: signature ?? `${name}(${takes[1] === 0 ? '' : '...'})`,
    }),
  );
  for (const Name of propertyNames(item, context)) {
    const property = type.properties.get(Name.toLowerCase());
    const value = property?.type ? null : await getProperty(item, Name, context);
    const Definition = property
      ? `${property.type ?? shortType(value)} ${Name} {get;${property.set ? 'set;' : ''}}`
      : `${shortType(value)} ${Name}=${isNull(value) ? 'null' : toText(value)}`;
    members.push({ TypeName, Name, MemberType: property ? 'Property' : 'NoteProperty', Definition });
  }
  return members.toSorted((a, b) => compareText(a.MemberType, b.MemberType) || compareText(a.Name, b.Name));
}

const MEMBER_TYPES: Record<string, RegExp> = {
  All: /./,
  Method: /Method/,
  Methods: /Method/,
  NoteProperty: /Note/,
  Property: /^Property/,
  Properties: /Property/,
};

const getMember = utility({
  name: 'Get-Member',
  aliases: ['gm'],
  summary: 'Lists the properties and methods of objects that are simulated.',
  example: 'Get-ClusterNode | Get-Member -MemberType Property',
  parameters: {
    Name: { type: 'string', list: true, position: 0 },
    MemberType: {
      type: 'string',
      list: true,
      aliases: ['Type'],
      values: Object.keys(MEMBER_TYPES),
    },
    InputObject: INPUT,
  },
  outputs: [MEMBER],
  begin: ({ Name = ['*'], MemberType = ['All'] }, call) =>
    gatheringSteps(call, async (items) => {
      if (items.length === 0)
        throw new ShellError('You must specify an object for the Get-Member cmdlet.', {
          id: 'NoObjectInGetMember',
        });
      const samples = new Map<string, Value>();
      for (const item of items) if (!samples.has(typeNameOf(item))) samples.set(typeNameOf(item), item);
      const members: Described[] = [];
      for (const item of samples.values()) members.push(...(await membersOf(item, call.context)));
      return members
        .filter((it) => Name.some((name) => wildcard(name)(it.Name)))
        .filter((it) => MemberType.some((kind) => MEMBER_TYPES[kind].test(it.MemberType)))
        .map((it) => MEMBER.of(it));
    }),
});

export const OBJECTS = [newObject, addMember, getMember];
