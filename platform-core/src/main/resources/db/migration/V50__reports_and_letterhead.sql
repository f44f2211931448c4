-- A projection: who has to act next on a review's report, either to sign it off or to make the chair's changes.
create table report_task (
  partnership varchar(40) not null,
  case_id varchar(26) not null,
  review varchar(80) not null,
  person varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, case_id, review),
  key report_task_person (partnership, person),
  constraint report_task_case foreign key (partnership, case_id) references review_case (partnership, id),
  constraint report_task_person foreign key (partnership, person) references person (partnership, person)
) engine = InnoDB default character set ascii collate ascii_bin;

-- The contact details and logo that a partnership prints on its letters and reports.
create table letterhead (
  partnership varchar(40) not null,
  address varchar(400) character set utf8mb4 collate utf8mb4_bin not null,
  telephone varchar(40) character set utf8mb4 collate utf8mb4_bin not null,
  email varchar(254) character set utf8mb4 collate utf8mb4_bin not null,
  logo mediumblob not null,
  primary key (partnership),
  constraint letterhead_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;
