package org.candour.deploy.crawl;

/** A user's relationship to the one case of a {@link CanaryCase}. */
enum Role {
  /** The business unit. */
  UNIT,
  SCRUTINEER,
  /** A member of the deciding body who chairs its meeting. The review has reached the body. */
  DECIDER,
  /** Endorses the decision, and is not a member of the body. */
  ENDORSER,
  /** Hears the escalation of a disagreement. */
  ARBITER,
  /** The reviewer who is appointed to this review. */
  AUTHOR,
  /** The reviewer of another case, who was also appointed to this one until they were replaced. */
  REPLACED_AUTHOR,
  /** The reviewer of another case, who has never had a part in this one. */
  OTHER_AUTHOR,
  /** Asked for access and was granted it. */
  GRANTED,
  /** A member of the deciding body, which the framework also names to answer access requests. */
  ACCESS_APPROVER,
  /** Has still to take a step that is blind to one that another user has taken. */
  BLIND_READER,
  /** Made the referral, for an agency that is not asked for information. */
  REFERRER,
  /** The contact of an agency that has sent its return, and owes an action. */
  RESPONDENT,
  /** The contact of an agency that has saved its return and not sent it. */
  DRAFTER,
  /** The drafter's manager, who has handed the return back. */
  MANAGER,
  /** The contact of an agency that answered "Not involved". */
  NOT_INVOLVED,
  /** Owes an action, and has no other part in the case. */
  ACTION_OWNER,
  /** Leads contact with the family, and has no other part in the case. */
  FAMILY_CONTACT,
  /** A member of a group that owns a matter which lists the case, or is passed its learning. */
  MATTER_READER,
  /** Owns an administrative step, such as notifying the national Panel. */
  STEP_OWNER,
  /** A member of the deciding body who has declared a conflict of interest. */
  CONFLICTED,
  /** A member of the deciding body who has not made the declarations that come first. */
  UNDECLARED,
  /** Has an appointment in the partnership, asked for access and was refused. */
  OUTSIDER,
  /** Runs the service, and has no appointment. */
  OPERATOR,
  /** Not signed in. Reads the partnership's public page. */
  VISITOR
}
