-- A projection: who has a draft to comment on in a case, or comments to answer.
create table comment_task (
  partnership varchar(40) not null,
  case_id varchar(26) not null,
  person varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, case_id, person),
  key comment_task_person (partnership, person),
  constraint comment_task_case foreign key (partnership, case_id) references review_case (partnership, id),
  constraint comment_task_person foreign key (partnership, person) references person (partnership, person)
) engine = InnoDB default character set ascii collate ascii_bin;
