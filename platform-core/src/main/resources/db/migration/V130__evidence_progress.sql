-- How far a person's check or download of evidence has got, so that any node can show it.
create table evidence_progress (
  partnership varchar(40) not null,
  person varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  percent int not null,
  updated_at datetime(6) not null,
  primary key (partnership, person),
  constraint evidence_progress_partnership foreign key (partnership) references partnership (partnership),
  constraint evidence_progress_person foreign key (partnership, person) references person (partnership, person)
) engine = InnoDB default character set ascii collate ascii_bin;
