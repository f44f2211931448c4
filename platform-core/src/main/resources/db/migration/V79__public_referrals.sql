-- A referral sent through the public form. It is not a case. Its content moves to the case that accepts it.
create table public_referral (
  partnership varchar(40) not null,
  reference varchar(20) not null,
  review_type varchar(80) not null,
  framework int not null,
  received_at datetime(6) not null,
  state varchar(20) not null,
  held boolean not null,
  decided_at datetime(6) null,
  decided_by varchar(80) character set utf8mb4 collate utf8mb4_bin null,
  case_id varchar(26) null,
  fingerprint varbinary(32) null,
  email varchar(254) character set utf8mb4 collate utf8mb4_bin null,
  content mediumblob null,
  reason mediumtext character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, reference),
  unique key public_referral_once (partnership, fingerprint),
  key public_referral_state (partnership, state),
  constraint public_referral_partnership foreign key (partnership) references partnership (partnership),
  constraint public_referral_framework foreign key (partnership, framework) references framework (partnership, version),
  key public_referral_case (partnership, case_id)
) engine = InnoDB default character set ascii collate ascii_bin;

-- A file of a referral that is waiting or was declined.
create table referral_file (
  partnership varchar(40) not null,
  file varchar(26) not null,
  referral varchar(20) not null,
  name varchar(400) character set utf8mb4 collate utf8mb4_bin not null,
  media_type varchar(100) not null,
  length bigint not null,
  hash varchar(64) not null,
  sealed varchar(64) not null,
  primary key (partnership, file),
  constraint referral_file_referral foreign key (partnership, referral) references public_referral (partnership, reference),
  constraint referral_file_file foreign key (partnership, file) references attached_file (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;
