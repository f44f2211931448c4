-- False until the referral has been compared with the cases that are closed to someone.
alter table public_referral add column matched boolean not null default false invisible,
  add key public_referral_matched (partnership, matched, state),
  add key public_referral_oldest (partnership, state, received_at);

-- A case that has someone in common with a referral. It holds no name, so it outlasts an erasure.
create table referral_match (
  partnership varchar(40) not null,
  referral varchar(20) not null,
  case_id varchar(26) not null,
  primary key (partnership, referral, case_id)
) engine = InnoDB default character set ascii collate ascii_bin;

create trigger referral_match_no_update before update on referral_match for each row
  signal sqlstate '45000' set message_text = 'referral_match is append-only';
create trigger referral_match_no_delete before delete on referral_match for each row
  signal sqlstate '45000' set message_text = 'referral_match is append-only';

alter table referral_match
  add constraint referral_match_referral foreign key (partnership, referral) references public_referral (partnership, reference),
  add constraint referral_match_case foreign key (partnership, case_id) references subject (partnership, id);

-- A conflict of interest that was recorded on the referral itself.
create table referral_conflict (
  partnership varchar(40) not null,
  referral varchar(20) not null,
  person varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  primary key (partnership, referral, person),
  constraint referral_conflict_referral foreign key (partnership, referral) references public_referral (partnership, reference),
  constraint referral_conflict_person foreign key (partnership, person) references person (partnership, person)
) engine = InnoDB default character set ascii collate ascii_bin;
