-- What each restore cost a partnership. It is the business unit's task until it is completed.
create table lost_period (
  partnership varchar(40) not null,
  restore_id varchar(26) not null,
  lost_from datetime(6) not null,
  lost_until datetime(6) not null,
  log_complete boolean not null,
  completed_by varchar(80) character set utf8mb4 collate utf8mb4_bin null,
  completed_at datetime(6) null,
  primary key (partnership, restore_id),
  constraint lost_period_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;

-- The cases and public referrals that the task names. A lost case has no other row.
create table lost_item (
  partnership varchar(40) not null,
  restore_id varchar(26) not null,
  kind varchar(30) not null,
  reference varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, restore_id, kind, reference)
) engine = InnoDB default character set ascii collate ascii_bin;

-- Reference numbers that a restore skipped, because lost cases may have had them.
create table reference_gap (
  partnership varchar(40) not null,
  for_year int not null,
  last_skipped bigint not null,
  skipped bigint not null,
  primary key (partnership, for_year, last_skipped)
) engine = InnoDB default character set ascii collate ascii_bin;

create trigger lost_item_no_update before update on lost_item for each row
  signal sqlstate '45000' set message_text = 'lost_item is append-only';
create trigger lost_item_no_delete before delete on lost_item for each row
  signal sqlstate '45000' set message_text = 'lost_item is append-only';
alter table lost_item add constraint lost_item_period foreign key (partnership, restore_id) references lost_period (partnership, restore_id);

create trigger reference_gap_no_update before update on reference_gap for each row
  signal sqlstate '45000' set message_text = 'reference_gap is append-only';
create trigger reference_gap_no_delete before delete on reference_gap for each row
  signal sqlstate '45000' set message_text = 'reference_gap is append-only';
alter table reference_gap add constraint reference_gap_partnership foreign key (partnership) references partnership (partnership);
