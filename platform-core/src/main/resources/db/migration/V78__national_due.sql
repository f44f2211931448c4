-- The national date of a late referral, which the home page shows beside the policy's own.
alter table review_progress add column national_due date null invisible;
