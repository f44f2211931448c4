package org.candour.engine.access;

/**
 * Who may read a kind of journal entry. {@link EventTraits} assigns one to every kind.
 *
 * <p>A <em>full reader</em> of a review is the business unit, the scrutineer, a person who decides,
 * endorses, hears an escalation of or writes the review once it has reached them, or a person who
 * was granted access on request. The author of an entry in a case may read it, unless it is one of
 * the {@link UnitOnlyEntries}. A full reader of a review that opened decided also gets the {@link
 * CarriedEntries}.
 */
public enum Audience {
  /** The full readers of the entry's review, or of any review if the entry belongs to none. */
  REVIEW,
  /** Full readers and the referring agency. */
  REFERRAL,
  /**
   * Full readers of any review, and the referring agency for what it gave in the referral. An
   * agency that is asked sees what {@link FamilyForAgency} allows, but not the entries.
   */
  FAMILY,
  /**
   * The business unit, the family contact and the reviewer. Other full readers, including the
   * scrutineer, see the entry without its answers.
   */
  CONTACT,
  /** Full readers of any review, and those who handle contact with the family. */
  CONTACT_PAUSE,
  /** Full readers, and each agency that the entry names, which does not learn of the others. */
  AGENCY,
  /** Full readers and the step's owner; for a return or a question about it, that agency. */
  TASK,
  /** Full readers and the people recorded as present when it was decided. */
  DELIBERATION,
  /** Full readers, those who monitor the action plan, and the agency that owns the action. */
  ACTION,
  /**
   * Full readers other than the reviewer, and the owner of the step that appoints the reviewer. The
   * reviewer sees that an appointment was made or ended, without the reason. Why one was ended is
   * only for those who appoint.
   */
  COMMISSIONERS,

  /**
   * An audit's leads, the business unit and the scrutineer. An agency that is asked reads the
   * questions, the subjects and its own entries. Other full readers see no names or concerns, and
   * no answers while their own are outstanding.
   */
  AUDIT,
  /** The audience of the referral, step or action that the file is attached to. */
  ATTACHMENT,
  /** The audience of the entry that this one corrects or confirms. */
  AMENDED_ENTRY,
  /** Only those who are in the business unit now. Even its author loses it on leaving. */
  BUSINESS_UNIT,
  /** The audience of the log entry that it pins. */
  PINNED_ENTRY,
  /** Everyone with access to the case. The reason given is for full readers. */
  CASE_STATUS,
  /** The business unit. Full readers see the entry without the reason. */
  CONFLICT_MANAGERS,
  /** Those who answer access requests. Full readers see the entry without the reason. */
  ACCESS_MANAGERS,
  /** The business unit. Full readers see the entry without the reason. */
  RETENTION_MANAGERS,
  /** The business unit and the scrutineer. Full readers see an erasure without its reason. */
  AUDITORS,
  /**
   * The business unit and the scrutineer, because its existence says that a text matched a case or
   * that a person is protected.
   */
  CONFIRMATION,
  /** Full readers of both this case and the one that it names, which the application decides. */
  BOTH_CASES,
  /**
   * Only its author: a scrutineer's drafts and diary, and the service's record of a copy's source.
   */
  AUTHOR,
  /** Everyone in the partnership. Any free text is for the body's members and the auditors. */
  MEETING,
  /** The full readers of the review on the agenda, and the guests invited to that item. */
  AGENDA_ITEM,
  /** Members of the body and the auditors, as far as they read the cases on the agenda. */
  MEETING_PAPERS
}
