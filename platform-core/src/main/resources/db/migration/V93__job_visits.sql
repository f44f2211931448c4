-- When each background job last visited a partnership, and what it saw, so that a restart or another node continues a sweep
-- instead of repeating it. A missing row only causes another visit.
create table job_visit (
  partnership varchar(40) not null,
  job varchar(40) not null,
  last_write datetime(6) not null,
  revision bigint not null,
  clock_offset_seconds bigint not null,
  visited_at datetime(6) not null,
  next_at datetime(6) not null,
  build varchar(120) not null,
  primary key (partnership, job),
  constraint job_visit_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;
