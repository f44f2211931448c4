-- A projection: the findings and recommendations of each case, without their text.
create table finding (
  partnership varchar(40) not null,
  case_id varchar(26) not null,
  id varchar(40) not null,
  review varchar(80) not null,
  recommendation boolean not null,
  found_on date not null,
  themes varchar(2000) not null,
  good_practice boolean not null,
  repeated boolean not null,
  shared boolean not null,
  primary key (partnership, case_id, id),
  constraint finding_case foreign key (partnership, case_id) references review_case (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;

-- A projection: the agencies that each bulletin or learning event went to, and which still owe an answer.
create table learning_request (
  partnership varchar(40) not null,
  item varchar(26) not null,
  agency varchar(200) not null,
  case_id varchar(26) not null,
  awaited boolean not null,
  primary key (partnership, item, agency),
  key learning_request_agency (partnership, agency, awaited),
  key learning_request_of_case (partnership, case_id),
  constraint learning_request_case foreign key (partnership, case_id) references review_case (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;

-- Only the hash of a link's secret is stored. A recipient is the number of an entry in the course's journal.
create table survey_link (
  partnership varchar(40) not null,
  hash binary(32) not null,
  subject varchar(26) not null,
  review varchar(80) not null,
  audience varchar(20) not null,
  recipient bigint not null,
  expires_at datetime(6) not null,
  primary key (partnership, hash),
  key survey_link_of_case (partnership, subject)
) engine = InnoDB default character set ascii collate ascii_bin;

-- Who has replied. It has no time, and nothing joins it to the answers.
create table survey_reply (
  partnership varchar(40) not null,
  subject varchar(26) not null,
  review varchar(80) not null,
  audience varchar(20) not null,
  recipient bigint not null,
  primary key (partnership, subject, review, audience, recipient)
) engine = InnoDB default character set ascii collate ascii_bin;

-- One answer to one question, under a random id.
create table survey_answer (
  partnership varchar(40) not null,
  subject varchar(26) not null,
  review varchar(80) not null,
  audience varchar(20) not null,
  id varchar(26) not null,
  question varchar(200) not null,
  answer text character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, subject, review, audience, id),
  constraint survey_answer_case foreign key (partnership, subject) references review_case (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;

create trigger survey_link_no_update before update on survey_link for each row
  signal sqlstate '45000' set message_text = 'survey_link is append-only';

create trigger survey_link_no_delete before delete on survey_link for each row
  signal sqlstate '45000' set message_text = 'survey_link is append-only';

create trigger survey_reply_no_update before update on survey_reply for each row
  signal sqlstate '45000' set message_text = 'survey_reply is append-only';

create trigger survey_reply_no_delete before delete on survey_reply for each row
  signal sqlstate '45000' set message_text = 'survey_reply is append-only';

-- After the triggers: on Galera, a trigger on a table with a foreign key can crash the server if its parent is being written.
alter table survey_link
  add constraint survey_link_case foreign key (partnership, subject) references review_case (partnership, id);

alter table survey_reply
  add constraint survey_reply_case foreign key (partnership, subject) references review_case (partnership, id);
