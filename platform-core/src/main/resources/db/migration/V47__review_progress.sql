-- Each review's stage, outcome and clock, projected from its case's journal for the home page and the case list.
-- A row is out of date if case_tag or case_calendar differs from review_case, as after a write by an earlier release.
create table review_progress (
  partnership varchar(40) not null,
  subject varchar(26) not null,
  review varchar(80) not null,
  case_tag varbinary(64) not null,
  case_calendar varchar(60) not null,
  review_type varchar(80) not null,
  phase varchar(20) not null,
  urgent_at datetime(6) not null,
  stage varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  outcome varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  outcome_name varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  returns_requested smallint not null,
  returns_received smallint not null,
  clock_caption varchar(200) character set utf8mb4 collate utf8mb4_bin null,
  clock_start date null,
  clock_due_at datetime(6) null,
  clock_unit varchar(20) null,
  clock_length int null,
  clock_target boolean null,
  clock_counts_closures boolean null,
  concluded_on date null,
  concluded_on_time boolean null,
  phase_name varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, subject, review),
  key review_progress_urgency (partnership, phase, urgent_at, subject, review),
  key review_progress_clock (partnership, clock_due_at, subject, review),
  key review_progress_concluded (partnership, concluded_on),
  constraint review_progress_subject foreign key (partnership, subject) references subject (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;

-- The tasks that can be done now. Unlike the due table, it includes those without a due date.
create table open_task (
  partnership varchar(40) not null,
  subject varchar(26) not null,
  review varchar(80) not null,
  step varchar(80) not null,
  owes varchar(80) not null,
  kind varchar(20) not null,
  priority smallint not null,
  name varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  due_at datetime(6) null,
  target boolean not null,
  waiting_since date not null,
  primary key (partnership, subject, review, step, owes),
  key open_task_owner (partnership, owes, due_at, subject),
  key open_task_kind (partnership, kind, due_at),
  constraint open_task_subject foreign key (partnership, subject) references subject (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;
