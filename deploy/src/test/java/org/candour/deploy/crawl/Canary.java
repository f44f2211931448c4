package org.candour.deploy.crawl;

import static org.candour.deploy.crawl.Canary.Audience.ASKED;
import static org.candour.deploy.crawl.Canary.Audience.CONTACT_HANDLERS;
import static org.candour.deploy.crawl.Canary.Audience.MEMBERS;
import static org.candour.deploy.crawl.Canary.Audience.OVERSIGHT;
import static org.candour.deploy.crawl.Canary.Audience.REVIEWERS;
import static org.candour.deploy.crawl.Canary.Audience.only;
import static org.candour.deploy.crawl.Role.ACCESS_APPROVER;
import static org.candour.deploy.crawl.Role.ACTION_OWNER;
import static org.candour.deploy.crawl.Role.ARBITER;
import static org.candour.deploy.crawl.Role.AUTHOR;
import static org.candour.deploy.crawl.Role.BLIND_READER;
import static org.candour.deploy.crawl.Role.CONFLICTED;
import static org.candour.deploy.crawl.Role.DECIDER;
import static org.candour.deploy.crawl.Role.DRAFTER;
import static org.candour.deploy.crawl.Role.ENDORSER;
import static org.candour.deploy.crawl.Role.FAMILY_CONTACT;
import static org.candour.deploy.crawl.Role.GRANTED;
import static org.candour.deploy.crawl.Role.MANAGER;
import static org.candour.deploy.crawl.Role.MATTER_READER;
import static org.candour.deploy.crawl.Role.NOT_INVOLVED;
import static org.candour.deploy.crawl.Role.OUTSIDER;
import static org.candour.deploy.crawl.Role.REFERRER;
import static org.candour.deploy.crawl.Role.RESPONDENT;
import static org.candour.deploy.crawl.Role.SCRUTINEER;
import static org.candour.deploy.crawl.Role.STEP_OWNER;
import static org.candour.deploy.crawl.Role.UNDECLARED;
import static org.candour.deploy.crawl.Role.UNIT;
import static org.candour.deploy.crawl.Role.VISITOR;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of who reads what: each place that stores text or a file, with its audience.
 *
 * <p>The first audience must be able to read it. The optional second one may: the policy allows it,
 * but no page has to show it to them. Every other role must never receive it. The table is written
 * from the policy in the user guide's {@code confidentiality.md}, not from what the code does.
 */
enum Canary {
  // The referral
  SUBJECT_NAME(REVIEWERS.and(ASKED).and(REFERRER, FAMILY_CONTACT), only(STEP_OWNER, UNDECLARED)),
  SUBJECT_ADDRESS(REVIEWERS.and(REFERRER), ASKED),
  OTHER_FACT(REVIEWERS.and(REFERRER)),
  NARRATIVE(REVIEWERS.and(REFERRER)),
  FURTHER_REFERRAL(OVERSIGHT, REVIEWERS),
  REFERRAL_FILE(REVIEWERS.and(REFERRER)),
  OTHER_REVIEW_NARRATIVE(REVIEWERS),
  SET_ASIDE_REASON(OVERSIGHT),
  REVIEW_UNDER_WAY(only(UNIT), OVERSIGHT),

  // Public referrals
  WAITING_REFERRAL(only(UNIT)),
  DECLINED_REFERRAL(OVERSIGHT),
  DECLINE_REASON(OVERSIGHT),
  ERASED_REFERRAL(only()),
  REFERRAL_ERASURE_REASON(only(UNIT), only(SCRUTINEER)),

  // The family
  RELATIVE_NAME(REVIEWERS.and(ASKED).and(FAMILY_CONTACT), only(UNDECLARED)),
  FURTHER_SUBJECT(REVIEWERS.and(ASKED).and(FAMILY_CONTACT), only(REFERRER, STEP_OWNER, UNDECLARED)),
  RELATIVE_NOTE(REVIEWERS, only(FAMILY_CONTACT)),
  REMOVED_RELATIVE(OVERSIGHT, REVIEWERS),

  // Contact with the family and practitioners
  CONTACT_DETAIL(CONTACT_HANDLERS),
  PRACTITIONER_NAME(CONTACT_HANDLERS),
  CONTACT_NOTE(CONTACT_HANDLERS),
  CONTACT_STEP_NOTE(CONTACT_HANDLERS),
  PUBLICATION_VIEW(CONTACT_HANDLERS, REVIEWERS),
  PROMISE(CONTACT_HANDLERS),
  PROMISE_OUTCOME(CONTACT_HANDLERS),

  // Requests and returns
  REQUEST_TO_RESPONDENT(OVERSIGHT.and(RESPONDENT), REVIEWERS),
  REQUEST_TO_DRAFTER(OVERSIGHT.and(DRAFTER, MANAGER), REVIEWERS),
  RETURN_PROPOSAL(OVERSIGHT.and(DRAFTER, MANAGER), REVIEWERS),
  RETURN(REVIEWERS.and(RESPONDENT)),
  QUESTION_TO_AGENCY(OVERSIGHT.and(RESPONDENT), REVIEWERS),
  REPLY_TO_QUESTION(OVERSIGHT.and(RESPONDENT), REVIEWERS),
  RETURN_CHRONOLOGY(REVIEWERS.and(RESPONDENT)),
  RETURN_FILE(REVIEWERS.and(RESPONDENT)),
  RETURN_CORRECTION(REVIEWERS.and(RESPONDENT)),
  RETURN_SENDER(OVERSIGHT, REVIEWERS),
  UNSAVED_UPLOAD(only()),
  UPLOAD_BEING_CHECKED(only(DRAFTER)),
  OTHER_RETURN(REVIEWERS),
  OTHER_RETURN_FILE(REVIEWERS),
  DRAFT_RETURN(only(DRAFTER, MANAGER)),
  DRAFT_RETURN_FILE(only(DRAFTER, MANAGER)),
  IMPORTED_ROW(only(DRAFTER, MANAGER)),
  IMPORT_PREVIEW(only()),
  MANAGER_COMMENT(only(DRAFTER, MANAGER)),

  // What is repeated in every text of a case, and protected afterwards
  RESTRICTED_SENTENCE(OVERSIGHT, only(DECIDER)),
  UNSAFE_ADDRESS(OVERSIGHT, REVIEWERS.and(REFERRER, FAMILY_CONTACT)),

  // Deliberations
  STEP_ANSWER(REVIEWERS),
  STEP_FILE(REVIEWERS),
  CASE_FILE(OVERSIGHT, REVIEWERS),
  OVERRIDE_REASON(OVERSIGHT, REVIEWERS),
  DECISION_REASONS(REVIEWERS),
  DISSENT_REASONS(REVIEWERS),
  COMMENT_ON_DECISION_RECORD(OVERSIGHT, REVIEWERS),
  ENDORSEMENT(REVIEWERS),
  DISAGREEMENT(REVIEWERS),
  ESCALATION(REVIEWERS),
  SETTLEMENT(REVIEWERS),
  EXTENSION_REASON(OVERSIGHT, REVIEWERS),
  DELAY_REASON(OVERSIGHT, REVIEWERS),
  PAUSE_ASKED_BY(OVERSIGHT.and(FAMILY_CONTACT), REVIEWERS),
  PROCEEDINGS_UPDATE(OVERSIGHT, REVIEWERS),
  MEMBER_AGREEMENT(OVERSIGHT, REVIEWERS),
  BLIND_DECISION(REVIEWERS.without(BLIND_READER)),
  BLIND_RECOMMENDATION(REVIEWERS.without(BLIND_READER)),
  BLIND_ACTION(REVIEWERS.without(BLIND_READER)),
  SCRUTINY_NOTE(OVERSIGHT, REVIEWERS),
  CHALLENGE_ANSWER(OVERSIGHT, REVIEWERS),
  AUDIT_DISAGREEMENT(OVERSIGHT, REVIEWERS),
  SHARED_NOTE(OVERSIGHT, REVIEWERS),
  LOG_ENTRY(only(UNIT)),
  CHASE_CALL(only(UNIT)),
  LOG_TO_DO(only(UNIT)),
  LOG_EMAIL(only(UNIT)),
  REPORT_TEXT(OVERSIGHT.and(DECIDER), REVIEWERS),
  COMMENT_ON_REPORT(OVERSIGHT.and(DECIDER), REVIEWERS),
  DRAFT_MESSAGE(OVERSIGHT.and(DECIDER), REVIEWERS),
  COMMENT_ON_DRAFT(OVERSIGHT.and(DECIDER), REVIEWERS),
  ANSWER_TO_COMMENT(OVERSIGHT.and(DECIDER), REVIEWERS),
  DRAFT_FILE(OVERSIGHT.and(DECIDER), REVIEWERS),
  FACT_CHECK_REQUEST(OVERSIGHT, REVIEWERS),
  FACT_CHECK_REFUSAL(OVERSIGHT, REVIEWERS),
  FACT_CHECK_FILE(OVERSIGHT.and(RESPONDENT, DRAFTER), REVIEWERS),
  FACT_CHECK_MESSAGE(OVERSIGHT.and(RESPONDENT), REVIEWERS),
  FACT_CHECK_COMMENT(OVERSIGHT.and(RESPONDENT), REVIEWERS),

  // The reviewer and the costs
  CANDIDATE(OVERSIGHT.and(DECIDER), REVIEWERS.without(AUTHOR)),
  REASON_FOR_CHOICE(OVERSIGHT.and(DECIDER), REVIEWERS.without(AUTHOR)),
  REVIEWER_REMOVAL_REASON(OVERSIGHT, REVIEWERS.without(AUTHOR)),
  COST(OVERSIGHT, REVIEWERS.without(AUTHOR)),
  REQUEST_TO_REVIEWER(REVIEWERS),
  REVIEWER_REPLY(REVIEWERS),

  // Publication
  RELEASE_TEXT(OVERSIGHT.and(DECIDER), REVIEWERS),
  RELEASE_REASON(OVERSIGHT.and(DECIDER), REVIEWERS),
  MATCH_REASON(OVERSIGHT.and(DECIDER), REVIEWERS),
  PUBLISHED_TEXT(OVERSIGHT.and(DECIDER, VISITOR), REVIEWERS),

  // Meetings
  // A reviewer is a guest of each meeting about the review, until they are replaced.
  MEETING_VENUE(only(UNIT, DECIDER), OVERSIGHT.and(MEMBERS).and(AUTHOR)),
  JOINING_LINK(only(UNIT, DECIDER), OVERSIGHT.and(MEMBERS).and(AUTHOR)),
  MEETING_FILE(OVERSIGHT.and(DECIDER)),
  CANCELLATION_REASON(only(UNIT), OVERSIGHT.and(MEMBERS)),
  MINUTES_ON_CASE(OVERSIGHT.and(DECIDER), REVIEWERS),
  MINUTES_OTHER_BUSINESS(OVERSIGHT.and(DECIDER), MEMBERS),
  COMMENT_ON_MINUTES(only(UNIT), OVERSIGHT.and(DECIDER)),

  // Ordinary business
  BUSINESS_ITEM(OVERSIGHT.and(DECIDER), MEMBERS),
  BUSINESS_PAPER(OVERSIGHT.and(DECIDER), MEMBERS),
  MOTION(OVERSIGHT.and(DECIDER), MEMBERS),
  BUSINESS_OUTCOME(OVERSIGHT.and(DECIDER), MEMBERS),
  ITEM_ABOUT_CASE(OVERSIGHT.and(DECIDER), only(UNDECLARED)),
  RAISED_ITEM(OVERSIGHT.and(DECIDER, REFERRER), MEMBERS),

  // A public meeting of a body on which no role sits
  PUBLIC_ITEM(OVERSIGHT.and(VISITOR)),
  PUBLIC_PAPER(OVERSIGHT.and(VISITOR)),
  PUBLIC_PAPER_NAME(OVERSIGHT),
  PUBLIC_QUESTION(OVERSIGHT.and(VISITOR)),
  QUESTIONER(OVERSIGHT),
  STREAM_LINK(OVERSIGHT.and(VISITOR)),
  EXEMPT_ITEM(OVERSIGHT),
  UNPUBLISHED_ITEM(OVERSIGHT),
  MEETING_MATCH_REASON(only(), OVERSIGHT),
  SHARING_REASON(OVERSIGHT),

  // An audit. Its reader sits on a group that receives the findings, and does not lead it
  AUDIT_QUESTION(OVERSIGHT.and(RESPONDENT, DRAFTER, MATTER_READER)),
  AUDIT_SUBJECT(OVERSIGHT.and(RESPONDENT, DRAFTER)),
  AUDIT_SUBJECT_REMOVED(OVERSIGHT),
  AUDIT_ANSWER(OVERSIGHT.and(RESPONDENT, MATTER_READER)),
  AUDIT_REPORT_TEXT(OVERSIGHT.and(MATTER_READER)),
  AUDIT_DRAFT(only(DRAFTER)),
  AUDIT_CONCERN(OVERSIGHT.and(RESPONDENT)),
  AUDIT_CONCERN_ACTION(OVERSIGHT.and(RESPONDENT)),
  AUDIT_MODERATION(OVERSIGHT.and(RESPONDENT, MATTER_READER)),

  // A matter that lists the case
  MATTER_TEXT(OVERSIGHT.and(MATTER_READER)),
  MATTER_FILE(OVERSIGHT.and(MATTER_READER)),
  // A section of a highlight report. The second group sit on the body that receives it
  PERIOD_REPORT_TEXT(OVERSIGHT.and(MATTER_READER), only(REFERRER, RESPONDENT, CONFLICTED)),

  // Recommendations and actions
  RECOMMENDATION(REVIEWERS),
  PROPOSED_RECOMMENDATION(REVIEWERS),
  PROPOSED_ACTION(REVIEWERS),

  OTHER_REVIEW_RECOMMENDATION(OVERSIGHT, only(GRANTED)),
  ACTION(REVIEWERS.and(RESPONDENT)),
  ACTION_CHANGE_REASON(REVIEWERS, only(RESPONDENT)),
  ACTION_PROGRESS(REVIEWERS.and(RESPONDENT)),
  ACTION_FEEDBACK(REVIEWERS.and(RESPONDENT)),
  ACTION_FILE(REVIEWERS.and(RESPONDENT)),
  OTHER_ACTION(REVIEWERS.and(ACTION_OWNER)),
  RECOMMENDATION_RESPONSE(REVIEWERS),
  ACTION_MEASURE(REVIEWERS.and(ACTION_OWNER)),
  ACTION_TIME_REASON(REVIEWERS.and(RESPONDENT)),
  ACTION_TIME_REFUSAL(REVIEWERS.and(RESPONDENT)),
  IMPACT_METHOD(REVIEWERS.and(ACTION_OWNER)),
  IMPACT_EVIDENCE(REVIEWERS.and(ACTION_OWNER)),

  // Learning
  FINDING(OVERSIGHT, REVIEWERS),
  PASSED_ON(OVERSIGHT.and(MATTER_READER), REVIEWERS),
  LEARNING_EVENT(OVERSIGHT, REVIEWERS.and(RESPONDENT, MANAGER)),
  ATTENDEE(OVERSIGHT, REVIEWERS.and(RESPONDENT, MANAGER)),
  BRIEFING(OVERSIGHT, REVIEWERS.and(RESPONDENT, MANAGER)),
  BULLETIN(OVERSIGHT.and(DECIDER), REVIEWERS),
  BULLETIN_FILE(OVERSIGHT.and(DECIDER), REVIEWERS),
  PARTICIPANT(OVERSIGHT),
  SURVEY_COMMENT(OVERSIGHT),

  // Imported history
  PAST_REVIEW(OVERSIGHT),
  PAST_RECOMMENDATION(OVERSIGHT),
  PAST_ACTION(OVERSIGHT),
  TRACKED_PAST_ACTION(OVERSIGHT.and(ACTION_OWNER)),
  REMOVED_PAST_ACTION(only()),
  HISTORY_REMOVAL_REASON(only(UNIT), only(SCRUTINEER)),

  // A scrutineer's audit and diary
  OWN_DECISION(OVERSIGHT),
  DRAFT_WORKSHEET(only(SCRUTINEER)),
  FILED_WORKSHEET(OVERSIGHT),
  DRAFT_AUDIT_REPORT(only(SCRUTINEER)),
  AUDIT_REPORT(OVERSIGHT, REVIEWERS.and(MEMBERS).and(MATTER_READER)),
  DIARY_NOTE(only(SCRUTINEER)),

  // Private notes
  UNIT_TASK(only(UNIT)),
  DECIDER_NOTE(only(DECIDER)),
  DECIDER_PACK_NOTE(only(DECIDER)),
  FORM_DRAFT(only(), only(DECIDER)),

  // Reasons about people, access and retention
  CONFLICT_REASON(only(UNIT), only(SCRUTINEER, CONFLICTED)),
  CONFLICT_END_REASON(only(UNIT), only(SCRUTINEER)),
  LIFT_REASON(only(UNIT), only(SCRUTINEER)),
  ALLOW_REASON(only(UNIT), only(SCRUTINEER)),
  GRANTED_REQUEST_REASON(only(UNIT, ACCESS_APPROVER), only(SCRUTINEER, GRANTED)),
  REFUSED_REQUEST_REASON(only(UNIT, ACCESS_APPROVER), only(SCRUTINEER, OUTSIDER)),
  ACCESS_REFUSAL_REASON(only(UNIT, ACCESS_APPROVER), only(SCRUTINEER)),
  ACCESS_END_REASON(only(UNIT), only(SCRUTINEER)),
  HOLD_REASON(only(UNIT), only(SCRUTINEER)),
  APPOINTMENT_END_REASON(only(UNIT), only(SCRUTINEER)),
  ERASURE_REASON(OVERSIGHT),
  ERASED_ANSWER(only());

  /** A set of roles. */
  record Audience(Set<Role> roles) {
    /** Those who read the whole record. */
    static final Audience OVERSIGHT = only(UNIT, SCRUTINEER);

    /** The same, and those whom the review has reached or who were granted access. */
    static final Audience REVIEWERS =
        OVERSIGHT.and(AUTHOR, DECIDER, ENDORSER, ARBITER, GRANTED, ACCESS_APPROVER, BLIND_READER);

    /** The agencies that were only asked for information. */
    static final Audience ASKED = only(RESPONDENT, DRAFTER, MANAGER, NOT_INVOLVED);

    /** Those who deal with the family and the practitioners. */
    static final Audience CONTACT_HANDLERS = only(UNIT, AUTHOR, FAMILY_CONTACT);

    /** The members of the deciding body, whether or not they may open the case. */
    static final Audience MEMBERS = only(DECIDER, CONFLICTED, UNDECLARED);

    static Audience only(Role... roles) {
      return new Audience(Set.of(roles));
    }

    Audience and(Role... more) {
      return and(only(more));
    }

    Audience and(Audience more) {
      return new Audience(
          Stream.concat(roles.stream(), more.roles.stream()).collect(Collectors.toSet()));
    }

    Audience without(Role role) {
      return new Audience(roles.stream().filter(r -> r != role).collect(Collectors.toSet()));
    }
  }

  @SuppressWarnings("ImmutableEnumChecker") // never changed after construction
  private final Audience required;

  @SuppressWarnings("ImmutableEnumChecker")
  private final Audience permitted;

  Canary(Audience required) {
    this(required, only());
  }

  Canary(Audience required, Audience optional) {
    this.required = required;
    this.permitted = required.and(optional);
  }

  boolean isRequiredFor(Role role) {
    return required.roles().contains(role);
  }

  boolean isPermittedFor(Role role) {
    return permitted.roles().contains(role);
  }
}
