-- Shared text that the business unit has to check against a case, and public meetings that a person has to confirm.
create table disclosure_task (
  partnership varchar(40) not null,
  subject varchar(26) not null,
  place bigint not null,
  case_id varchar(26) not null,
  body varchar(200) not null,
  person varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, subject, place, case_id),
  constraint disclosure_task_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;
