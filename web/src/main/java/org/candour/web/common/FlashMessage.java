package org.candour.web.common;

import java.net.URI;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.NationalDeadline;
import org.jspecify.annotations.Nullable;

/**
 * The flash messages shown in the banner after a redirect. The URL carries only a code, never the
 * text.
 */
public enum FlashMessage {
  REFERRED("Referral received. The review has started."),
  REFERRAL_ACCEPTED("Referral accepted. Its deadlines count from when it was received."),
  REFERRAL_ADDED("The referral has been added to this case, with any files."),
  REVIEW_TO_OPEN(
      "The referral has been added. The review that it asks for has not started, but its deadlines are already running. Open it now."),
  WARNING_AND_REVIEW(
      "The referral has been added. Add the person whom it warns about to the family now. Then open the review that it asks for, whose deadlines are already running."),
  WARNING_TO_ADD(
      "The referral has been added. It warns about someone who is not in the case yet. Add them to the family now, and select “Do not contact” if they must not be approached."),
  REFERRAL_DECLINED("Referral declined."),
  REFERRALS_DECLINED("The referrals that you selected have been declined."),
  REFERRAL_ERASED("The referral has been erased."),
  REFERRAL_CONFLICT(
      "Your conflict of interest has been recorded. You can no longer see that referral."),
  REFERRAL_FORM_ON("The public referral form is on."),
  REFERRAL_FORM_OFF("The public referral form is off."),
  RECORDED("Your changes have been recorded."),
  RESPONSE_RECORDED("Your response has been recorded. The group has not decided yet."),
  NOT_COUNTED(
      "This is saved in the history, but it does not complete the task because it broke a rule. The history says which. Record it again once that is put right."),
  DEATH_RECORDED(
      "The death has been recorded, and open requests now show it. Check the tasks for any notice that is due."),
  DEATH_WITHDRAWN(
      "The record of the death has been withdrawn. Tell anyone who was notified. If another subject died, record their death now."),
  MATTER_OPENED("It has been added to the register."),
  AUDIT_QUESTIONS("The questions have been saved."),
  AUDIT_SUBJECT("The subject has been saved."),
  AUDIT_SUBJECT_REMOVED("The subject has been removed from the audit."),
  ANSWERS_SAVED("Your answers have been saved. They have not been sent."),
  AUDIT_FORM_SENT("The form has been sent."),
  AUDIT_MODERATED("The moderated grades have been saved. The organisation can see them."),
  AUDIT_CONCERN("The concern has been raised with the audit lead and the business unit."),
  DECIDED("The decision has been recorded."),
  OUTCOME_WITHOUT_EFFECT("This has been recorded, but it has not taken effect. The item says why."),
  DISAGREED("The disagreement has been recorded and escalated."),
  ATTENDANCE("Attendance has been saved."),

  INTEREST("The interest has been recorded."),
  INVITED("The invitation has been recorded."),
  INVITATION_ANSWERED("Your reply has been recorded."),
  LINKED("The meeting details have been saved. Everyone invited can see them."),
  ITEM_ADDED("The item has been added to the agenda."),
  ITEM_RAISED("The item has been raised for the next meeting."),
  MOTION("The motion and its result have been recorded."),
  ACTION_ADDED("The action has been recorded."),
  MEETING_PUBLISHED("The public part of the meeting has been published."),
  MEETING_UNPUBLISHED("The meeting has been taken off the public page."),
  MINUTES_WRITTEN("Your notes have been saved."),
  MINUTES_SENT("The minutes have been sent for confirmation."),
  MINUTES_CONFIRMED("You have confirmed the minutes."),
  MINUTES_RETURNED("You have returned the minutes for changes."),
  ASKED(
      "Request received. If the case exists, the business unit will decide whether to give you access."),
  CONFLICT("Your conflict of interest has been recorded. You can no longer see this case."),
  DECLARED("Your declaration has been recorded."),
  ACCESS("Access to this case has been updated."),
  PANEL_ACCESS_REQUESTED(
      "Access has been requested. They cannot open the case until the request is agreed."),
  TARGETS_SAVED("The targets have been saved. No one has been emailed."),
  PROTECTION_KEPT("The protection has been kept, and marked as checked."),
  PROTECTION_LIFTED("The protection has been lifted."),
  HOME_SHOWN("That home is no longer hidden."),
  WORDS_ALLOWED("This protection no longer withholds those words."),
  AGREED("Your agreement has been recorded. It takes effect when enough members have agreed."),
  CALLED("The meeting has been booked."),
  PACK_SENT("The pack has been sent. Members will get an email with a link to it."),
  PACK_SENT_TO_SOME(
      "The pack has been sent, but members without an email address were not emailed. Tell them that it is ready."),
  PACK_NOT_EMAILED(
      "The pack is marked as sent, but no emails went out. Tell the members that it is ready."),
  LATE_PAPERS_SENT(
      "The late papers have been sent. Members will get an email with a link to them."),
  LATE_PAPERS_SENT_TO_SOME(
      "The late papers have been sent, but members without an email address were not emailed. Tell them that the papers are ready."),
  LATE_PAPERS_NOT_EMAILED(
      "The late papers are marked as sent, but no emails went out. Tell the members that they are ready."),
  RESCHEDULED("The meeting has been rescheduled."),
  CANCELLED("The meeting has been cancelled."),
  BOOKED("The meeting has been booked. The case is on the agenda."),
  BOOKED_NOT_EMAILED(
      "The meeting has been booked. The case is on the agenda. Not every member will be emailed, and the meeting’s page says whom to tell."),
  LISTED("The case is on the agenda."),
  TAKEN_OFF_AGENDA("The case has been taken off the agenda."),
  DEFERRED("The deferral has been recorded. The case needs another meeting, unless it has one."),
  FACTS("The case details have been saved."),
  AGENCIES("The agencies have been added to the case. They were not emailed."),
  CORRECTED("The correction has been recorded and the case updated."),
  ERASED("The answers have been permanently erased."),
  HELD("Legal hold added. This record cannot be erased until the hold is lifted."),
  HOLD_LIFTED("The legal hold has been lifted."),
  RECORD_ERASED("The personal data in this record has been permanently erased."),
  ITEMS_ERASED("The items you selected have been permanently erased."),
  SANDBOX_CLOSED("The practice area is closed and its personal data has been erased."),
  WITHDRAWN("The arrival has been withdrawn."),
  TAKEN_BACK("The entry has been withdrawn."),
  OPENED("The review has been added to this case."),
  NAMED("The person has been recorded."),
  INVITATION_SENT(
      "We are emailing the invitation. They are listed under “Invited” until they accept it."),
  INVITATION_WITHDRAWN("The invitation has been withdrawn. Its link no longer works."),
  JOINED("Your account is ready."),
  ACCOUNT_CONFIRMED("Account confirmed. The invited person now has access."),
  ACCOUNT_DECLINED(
      "Account declined. The old link no longer works, and a new one is on its way to the invited address."),
  APPOINTED("The appointment has been recorded."),
  ENDED("The end of the appointment has been recorded."),
  SIGNED_OUT("Signed out. Your remaining sessions are listed below."),
  SESSIONS_ENDED("They have been signed out everywhere, and must sign in again."),
  PRIVACY_NOTICE_SAVED("Privacy notice saved."),
  PRIVACY_NOTICE_INCOMPLETE(
      "Privacy notice saved, but it is not complete and visitors can see it."),
  DRAFTED("The draft has been saved. Your policy in force has not changed."),
  KEPT_BOTH(
      "The draft has been saved. It also keeps the changes made in another tab or by someone else."),
  THROWN_AWAY("The draft has been deleted. Your policy in force has not changed."),
  SENT_FOR_APPROVAL("The draft has been sent for approval."),
  PUBLISHED("The version has been approved. It takes effect on its start date."),
  RETURNED("The version has been returned for changes."),
  VERSION_WITHDRAWN("The version has been withdrawn and will not take effect."),
  OUTCOME_REVEALED("You can now see the outcome and open the case."),
  CHALLENGE_ANSWERED("Your answer to the challenge has been recorded."),
  CHALLENGE_ANSWERED_NOT_EMAILED(
      "Your answer to the challenge has been recorded. We cannot email the scrutineer, so tell them that it is there."),
  DECISION_REOPENED_NOT_EMAILED(
      "Your answer has been recorded, and the decision must be made again. We cannot email the scrutineer, so tell them that you have answered."),
  DECISION_REOPENED("Your answer has been recorded. The decision must now be made again."),
  PANEL_DISAGREEMENT_RECORDED(
      "The national Panel’s disagreement has been recorded. It now needs an answer."),
  AUDIT_SUBMITTED("Your report has been submitted."),
  DRAWN("The sample has been chosen and recorded."),
  CLOSED("The partnership is closed. Its people can still read it, end access and erase data."),
  OPEN_AGAIN("The partnership is open again."),
  ATTACHED("Your files have been attached."),
  VERSION_ATTACHED("The document has been attached."),
  DRAFT_CIRCULATED("The draft has been sent for comment. It is now in the members’ tasks."),
  FACT_CHECK_PROPOSED("The business unit has been asked to send the draft."),
  FACT_CHECK_SENT("The draft has been sent. It is now in each agency’s tasks."),
  FACT_CHECK_DECLINED("The draft has not been sent. Its author can read your reason on this page."),
  COMMENT_SENT("Your comment has been sent. You can add another."),
  NO_COMMENTS("Your reply has been sent: no comments."),
  COMMENT_ANSWERED("Your answer has been saved."),
  NOTED("Private note saved. Only you can see it."),
  NOTE_GONE("Private note deleted."),
  FORM_UNAVAILABLE("Nothing was saved, because that form is no longer available to you."),
  CASES_LINKED("The cases have been linked."),
  CASES_UNLINKED("The cases are no longer linked."),
  CANDIDATE_RECORDED("The candidate has been added."),
  REVIEWER_APPOINTED("The reviewer has been appointed, to this review only."),
  REVIEWER_REMOVED("The appointment has ended, and with it their access to this review."),
  COST_RECORDED("The amount has been recorded."),
  REVIEWER_ASKED("Your request has been added to the reviewer’s page for this review."),
  REVIEWER_REPLIED("Your reply has been added to the case."),
  LOGGED("Added to the log."),
  LOG_PINNED("The entry is pinned as “Where we are”."),
  LOG_UNPINNED("The entry is no longer pinned."),
  LOG_FILE_COPIED("The attachment has been added to the case’s papers."),
  LEAD_SAVED("The lead officer has been saved."),
  TO_DO_CHANGED("The to-do has been saved."),
  TO_DO_DONE("The to-do is marked as done."),
  FILE_LEFT_OUT("The file is left out of packs that have not been sent."),
  FILE_PUT_BACK("The file will go in packs again."),
  REPORT_CHECKED("Text marked as checked."),
  REPORT_SAVED("Section saved."),
  REPORT_SENT("The report is recorded as sent."),
  REPORT_SECTION_REQUESTED("Section requested. It is now one of its author’s tasks."),
  PERIOD_REPORT_SENT("Report sent for approval. Its figures are now frozen."),
  REPORT_SUBMITTED("Report sent for sign-off. It is now one of the signer’s tasks."),
  REPORT_READY("The report is ready for you to read and sign off."),
  AUDIT_REPORT_SENT("Report sent for approval."),
  REPORT_SIGNED_OFF("Report signed off. It can now be downloaded and sent."),
  REPORT_RETURNED("Report returned with your comments."),
  RELEASE_PREPARED(
      "The publication has been saved. Check the preview and the results of the search."),
  RELEASE_SUBMITTED("The publication has been sent for confirmation. It is not public yet."),
  RELEASE_CONFIRMED("You have confirmed the publication. It can now be released."),
  RELEASE_RETURNED("The publication has been returned for changes."),
  RELEASE_PUBLISHED("Published. Anyone can now read it on the public page."),
  RELEASE_RECORDED("The publication and its address have been recorded."),
  RELEASE_WITHDRAWN("The publication has been withdrawn from the public page."),
  RELEASE_WITHDRAWN_HERE(
      "The withdrawal has been recorded. You must also have it removed from the other website."),
  RELEASE_KEPT("The publication will stay public when the case is erased."),
  PUBLIC_PAGE_ON("The public page is on. Anyone can read it."),
  PUBLIC_PAGE_OFF("The public page is off."),
  HISTORY_TRACKED(
      "The open actions are now tasks for their agencies. Anyone who has yet to join will see theirs when they do."),
  HISTORY_NEEDS_OWNERS(
      "The plan has been imported. Add the missing owners and due dates to make its remaining open actions tasks."),
  HISTORY_IMPORTED("The rows have been imported. They now count in learning, charts and reports."),
  HISTORY_DISPOSED_OF("The past review has been disposed of. It still counts in your figures."),
  HISTORY_REMOVED("What you chose has been removed from the imported history."),
  LETTERHEAD_SAVED("Letterhead saved. It will appear on letters and reports from now on."),
  FINDING_RECORDED("The finding has been recorded."),
  AGENCIES_NOTIFIED("Saved. The agencies that have a contact will be emailed."),
  AGENCIES_REMINDED(
      "Reminders are queued for the agencies that have a contact. Each gets at most one a day."),
  AGENCIES_NOT_EMAILED("Saved, but email is not set up. Contact the agencies yourself."),
  PARTICIPANTS_ADDED(
      "The participants have been added, except any marked as absent. A repeated address counts once."),
  SURVEY_SENT("Everyone who has not replied will be emailed a link."),
  RELATIVE_ADDED("The person has been added to the family."),
  SHARED_TEXT_TO_CHECK(
      "Saved. Text that this case has already shared may identify someone in the family. Findings with such text are withheld until you check them. Go to “Shared text to check” on Home."),
  FAMILY_CHANGED("The details have been changed."),
  RELATIVE_REMOVED("The person has been removed from the family."),
  SUBJECT_ADDED(
      "This person is now a subject of the review. Any agencies already asked will be told to search their records again."),
  SUBJECT_WITHDRAWN(
      "This person is no longer a subject of the review. They are still in the family."),
  RETURN_SAVED("Your draft has been saved. Only your agency can see it until you send it."),
  CHRONOLOGY("The chronology has been saved. Only your agency can see it until you send it."),
  RETURN_SENT("Your return has been sent."),

  REPLY_SENT("Your reply has been sent."),
  ASKED_TO_AGREE(
      "Your manager has been asked to approve the return. It will be sent when they do."),
  HANDED_BACK("The return has been sent back to its author for changes."),
  RETURN_DUE_DATE("The due date has been changed. The agency will see it on its request."),
  RETURN_CLOSED("The request has been closed. The return is recorded as not received."),
  RETURN_UPLOADED("The return has been saved with its file."),
  QUESTION_ASKED("Your question has been put. Each agency has a task to reply."),
  SEARCH_REQUESTED(
      "Each agency now has a task to search again. For one that does not sign in, open its question below to download a letter."),
  QUESTION_REPLIED("The reply has been added to the return."),
  QUESTION_CHASED("The reminder has been recorded."),
  QUESTION_WITHDRAWN("The question has been withdrawn. We are emailing the agency."),
  QUESTION_WITHDRAWN_UNTOLD(
      "The question has been withdrawn. The agency named below was not emailed, so tell it yourself."),
  QUESTION_REDATED("The date has been changed. We are emailing the agency."),
  QUESTION_REDATED_UNTOLD(
      "The date has been changed. The agency named below was not emailed, so tell it yourself."),
  RETURN_RESTRICTED("The restrictions have been saved."),
  NIL_RETURN_RECORDED("The nil return has been recorded."),
  PROPOSAL_SENT("Your request has been passed to the business unit. Its answer will appear here."),
  PROPOSAL_DECLINED("You have declined the request. The agency can read your reason."),
  RETURN_TAKEN_BACK("Your return has been withdrawn. You can change it and send it again."),
  NOTICE("The notice is being sent. The task is complete once everyone has been notified."),
  REMINDED("We are emailing the reminder."),
  CALL_RECORDED("The call has been recorded. No due date has changed."),
  NOT_REMINDED("The reminder has been recorded. Email is not set up, so contact them yourself."),
  NOT_SENT_AGAIN("The email is queued, but cannot be sent because email is not set up."),
  NOTHING_TO_CHASE("That is no longer outstanding, so there is nothing to chase."),
  RETURNS_REQUESTED("Returns requested. Each agency’s contact will be emailed."),
  REQUEST_REPEATED("You had already sent this form. Nothing was sent twice."),
  SENT_AGAIN("The email will be sent again."),
  TOLD_AGAIN("The update will be sent to the integration again shortly."),
  WORDS_WITHHELD(
      "Some of your words repeat a restricted answer or a hidden address, so they will be withheld from other readers."),
  LEFT_AS_IS("No change was made. It has been removed from your tasks."),
  READING_CONFIRMED("The interpretation has been confirmed.");

  /** Ends the code of a message that {@link #WORDS_WITHHELD} follows. */
  static final String AND_WITHHELD = ".withheld";

  /** Ends the code of a message that is shown above the next task. */
  static final String BEFORE_TASK = ".next";

  private static final Pattern WITH_DEADLINES =
      Pattern.compile("(referred|opened|sent_before)\\.([\\d-]{10})\\.([\\d-]{10})");

  private static final Map<String, String> TEXTS_BY_CODE =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(FlashMessage::code, FlashMessage::text));

  private final String text;

  FlashMessage(String message) {
    this.text = message;
  }

  /** Whether a banner's text says that something did not happen as the user would expect. */
  static boolean isWarning(String text) {
    return Stream.of(
                NOT_COUNTED,
                WARNING_TO_ADD,
                OUTCOME_WITHOUT_EFFECT,
                NOT_REMINDED,
                NOT_SENT_AGAIN,
                NOTHING_TO_CHASE,
                FORM_UNAVAILABLE,
                PRIVACY_NOTICE_INCOMPLETE,
                SHARED_TEXT_TO_CHECK)
            .anyMatch(message -> text.startsWith(message.text))
        || text.endsWith(WORDS_WITHHELD.text);
  }

  public boolean isWarning() {
    return isWarning(text);
  }

  /** Returns the message that a redirect to this URL shows. */
  public static Optional<FlashMessage> in(URI url) {
    List<String> query = List.of(Objects.toString(url.getRawQuery(), "").split("&", -1));
    return Arrays.stream(values())
        .filter(message -> query.contains("done=" + message.code()))
        .findFirst();
  }

  public String text() {
    return text;
  }

  String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the message for a code from a URL, or empty for an unknown code. */
  public static String textFor(@Nullable String code) {
    if (code != null && code.endsWith(AND_WITHHELD)) {
      String first = code.substring(0, code.length() - AND_WITHHELD.length());
      return first.contains(AND_WITHHELD)
          ? ""
          : (textFor(first) + " " + WORDS_WITHHELD.text).strip();
    }
    if (code != null && code.endsWith(BEFORE_TASK)) {
      String text = plainTextFor(code.substring(0, code.length() - BEFORE_TASK.length()));
      return text.isEmpty() ? "" : text + " Your next task in this case is below.";
    }
    Matcher dated = WITH_DEADLINES.matcher(code == null ? "" : code);
    return dated.matches() ? withDeadlines(dated) : plainTextFor(code);
  }

  /** Returns the code of this message followed by the national and local due dates. */
  public String codeWith(NationalDeadline national) {
    return code() + "." + national.due() + "." + national.localDue();
  }

  private static String withDeadlines(Matcher code) {
    String text = plainTextFor(code.group(1));
    try {
      String national = LondonTime.format(LocalDate.parse(code.group(2)));
      String local = LondonTime.format(LocalDate.parse(code.group(3)));
      return text
          + " The national Panel may expect the report by "
          + national
          + ". Your policy’s due date is "
          + local
          + ".";
    } catch (DateTimeParseException malformed) {
      return text;
    }
  }

  private static String plainTextFor(@Nullable String code) {
    return code == null ? "" : TEXTS_BY_CODE.getOrDefault(code, "");
  }
}
