-- The account that a person signs in with, if it is no longer the one that their id came from. A projection of the
-- partnership's journal. The key finds the partnerships of a signed-in account.
alter table person
  add column account varchar(80) character set utf8mb4 collate utf8mb4_bin null invisible,
  add key person_account (account, partnership);
