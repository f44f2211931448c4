-- Home finds the open actions of the agencies that have no contact, without reading their finished ones.
alter table case_action add key case_action_agency (partnership, agency, state);
