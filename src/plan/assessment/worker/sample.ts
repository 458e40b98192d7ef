/** Twenty servers of a company of 200 employees in 2008: the sample, and the template. The figures are our own model. */
export const SAMPLE_TABLE = `Name,Model,Cores,GHz,MemoryGB,OperatingSystem,CpuAverage,CpuPeak,MemoryUsedGB,DiskUsedGB,IopsAverage,IopsPeak,Mbps,Curve,Obstacle
OLD-DC1,PowerEdge 1850,2,2.8,2,Windows Server 2003,4,15,0.9,18,6,25,2,flat,
OLD-DC2,PowerEdge 1850,2,2.8,2,Windows Server 2003,4,16,0.9,18,6,25,2,flat,
OLD-MAIL,PowerEdge 2850,2,3.2,4,Windows Server 2003,18,55,3.4,220,95,260,8,office,
OLD-ERPDB,PowerEdge 2950,4,2.33,8,Windows Server 2003,22,70,6.8,180,140,480,10,office,
OLD-SHOPDB,PowerEdge 2950,4,2.33,4,Windows Server 2003,15,60,3.4,90,70,300,9,shop,
OLD-WEB1,PowerEdge 1850,2,2.8,2,Windows Server 2003,9,40,1.1,25,10,40,12,shop,
OLD-WEB2,PowerEdge 1850,2,2.8,2,Windows Server 2003,9,41,1.1,25,10,40,12,shop,
OLD-WEB3,PowerEdge 1850,2,2.8,2,Windows Server 2003,8,38,1.1,25,10,40,12,shop,
OLD-IMG,PowerEdge 850,1,2.8,1,Windows Server 2003,5,20,0.5,60,8,40,15,shop,
OLD-PORTAL,PowerEdge 2850,2,3.2,4,Windows Server 2003,12,50,2.6,110,25,120,6,office,
OLD-FILE,PowerEdge 2800,2,3.0,2,Windows Server 2003,7,30,1.3,640,55,220,22,office,
OLD-PRINT,PowerEdge 750,1,2.8,1,Windows 2000 Server,3,18,0.5,20,4,30,3,office,
OLD-ERP1,PowerEdge 2850,2,3.2,4,Windows Server 2003,16,60,2.2,40,15,60,8,office,
OLD-ERP2,PowerEdge 2850,2,3.2,4,Windows Server 2003,15,58,2.1,40,15,60,8,office,
OLD-TILL,PowerEdge 1650,2,1.4,1,Windows 2000 Server,10,45,0.6,12,5,20,2,flat,
OLD-PROXY,PowerEdge 1850,2,2.8,2,SLES 10,6,25,0.8,30,20,70,15,office,
OLD-MON,PowerEdge 1950,4,2.0,2,Windows Server 2003,14,35,1.5,80,45,90,5,flat,
OLD-TERM,PowerEdge 2950,8,2.33,8,Windows Server 2003,45,95,7.0,60,40,130,6,office,
OLD-BACKUP,PowerEdge 2850,2,3.2,4,Windows Server 2003,8,70,1.5,40,20,300,60,batch,SCSI tape library
OLD-FAX,PowerEdge 1800,1,2.8,1,Windows 2000 Server,2,10,0.3,10,2,10,1,office,ISDN card
`;
