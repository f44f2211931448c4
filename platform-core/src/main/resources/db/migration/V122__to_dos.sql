-- The open to-dos of each case's log, without their text. The person is empty if the owner cannot open the case.
create table case_to_do (
  partnership varchar(40) not null,
  case_id varchar(26) not null,
  place bigint not null,
  text_place bigint not null,
  person varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  last_day date not null,
  primary key (partnership, case_id, place),
  key case_to_do_day (partnership, last_day),
  constraint case_to_do_case foreign key (partnership, case_id) references review_case (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;

-- Reminders read the private tasks that are still open, and none of the other notes.
alter table own_note add key own_note_open (partnership, done, due_on);
