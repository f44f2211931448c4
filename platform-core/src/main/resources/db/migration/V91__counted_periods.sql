-- counted_until is the last day that a figure can count the row in: 9999-12-31 while it is under way,
-- and null if that is not known. A summary is in referral_tally by what tallied lists.
alter table case_summary
  add column counted_tag varbinary(64) null invisible,
  add column counted_until date null invisible,
  add column tallied varchar(2000) not null default '' invisible,
  add key case_summary_counted (partnership, counted_until);

alter table past_review
  add column counted_until date null invisible,
  add key past_review_counted (partnership, counted_until);

alter table past_item add key past_item_status (partnership, status, due_on);

-- The referrals of finished cases that were on time or late, by the first day of the month.
create table referral_tally (
  partnership varchar(40) not null,
  month date not null,
  on_time int not null,
  late int not null,
  primary key (partnership, month),
  constraint referral_tally_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;
