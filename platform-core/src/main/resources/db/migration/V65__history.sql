-- What charts and reports count of each case and matter: dates, ids and names from the framework, as JSON.
-- A row is out of date if case_tag or case_calendar differs from review_case, and is rebuilt when it is next read.
create table case_summary (
  partnership varchar(40) not null,
  subject varchar(26) not null,
  case_tag varbinary(64) not null,
  case_calendar varchar(60) not null,
  format smallint not null,
  content mediumblob not null,
  primary key (partnership, subject),
  constraint case_summary_subject foreign key (partnership, subject) references subject (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;

-- A review from before the partnership used the service, imported from its own records. It is not a case.
create table past_review (
  partnership varchar(40) not null,
  id varchar(26) not null,
  reference varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  review_type varchar(80) not null,
  title varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  outcome varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  received_on date not null,
  decided_on date null,
  reported_on date null,
  signed_off_on date null,
  published_on date null,
  ended_on date null,
  approximate boolean not null,
  themes varchar(2000) not null,
  notes mediumtext character set utf8mb4 collate utf8mb4_bin not null,
  source varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  imported_on date not null,
  primary key (partnership, id),
  constraint past_review_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;

-- A finding, recommendation or action of a past review. An action's parent is its recommendation, or empty.
create table past_item (
  partnership varchar(40) not null,
  review_id varchar(26) not null,
  id varchar(26) not null,
  position int not null,
  kind varchar(20) not null,
  number varchar(40) character set utf8mb4 collate utf8mb4_bin not null,
  parent varchar(26) not null,
  wording mediumtext character set utf8mb4 collate utf8mb4_bin not null,
  themes varchar(2000) not null,
  good_practice boolean not null,
  agency varchar(80) not null,
  status varchar(20) not null,
  due_on date null,
  done_on date null,
  effect varchar(20) null,
  checked_on date null,
  notes mediumtext character set utf8mb4 collate utf8mb4_bin not null,
  source varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, review_id, id),
  constraint past_item_review foreign key (partnership, review_id) references past_review (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;
