package org.candour.engine.text;

import java.util.Optional;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.PastStep;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.rule.Sentence;
import org.candour.engine.reports.ReportBoxIds;

/** Looks up the framework's display names for the ids in entries. */
public final class FrameworkNames {
  private FrameworkNames() {}

  public static String agency(Framework framework, String id) {
    return Optional.ofNullable(framework.agencies().get(id))
        .map(Agency::name)
        .orElseGet(() -> framework.register().agencyName(id));
  }

  public static String body(Framework framework, String id) {
    return framework.body(id).map(b -> b.name()).orElseGet(() -> Sentence.ofId(id));
  }

  /** Returns the label of a fact or question. */
  public static String field(Framework framework, String id) {
    return framework
        .field(id)
        .or(() -> ReportEvent.ReportSectionSaved.questionOf(id).flatMap(framework::field))
        .map(Field::label)
        .orElseGet(() -> builtInLabel(id));
  }

  /** Returns the label of a built-in answer that no framework defines. */
  static String builtInLabel(String id) {
    if (id.startsWith(ScrutinyAuditEvent.RECOMMENDATION)
        || id.startsWith(ReportEvent.ReportSectionSaved.RECOMMENDATION)) {
      return "Recommendation " + id.substring(id.lastIndexOf('-') + 1);
    }
    if (id.startsWith(ReportEvent.ReportSectionSaved.EARLIER_BOX)) {
      return "Earlier number of recommendation " + id.substring(id.lastIndexOf('-') + 1);
    }
    Optional<String> box =
        ReportEvent.ReportSectionSaved.questionOf(id).filter(ReportBoxIds::isBox);
    if (box.isPresent()) {
      return ReportBoxIds.label(box.get());
    }
    if (id.startsWith(ReportEvent.ReportFiguresFrozen.QUOTATION)) {
      return "Text quoted in a table";
    }
    if (SkipReason.stepOf(id).isPresent()) {
      return "Why a task was not needed";
    }
    if (QuestionEvent.QuestionReplied.isTextKey(id)) {
      return "Reply";
    }
    return switch (id) {
      case AgencyEvent.AgenciesAsked.WORDS -> "Message from the business unit";
      case AgencyEvent.AgenciesAsked.LEGAL_BASIS -> "Legal basis for the request";
      case AgencyEvent.AgenciesAsked.REACHED_NO_ONE -> "Reached no one";
      case AgencyEvent.AgenciesAsked.PERIOD_FROM -> "Start of the period to cover";
      case AgencyEvent.AgenciesAsked.PERIOD_TO -> "End of the period to cover";
      case QuestionEvent.QuestionAsked.TEXT -> "Question";
      case QuestionEvent.QuestionReplied.GIVEN_BY -> "Given by";
      case ReturnEvent.REASON -> "Reason";
      case ReturnEvent.ReturnUploaded.SENDER -> "Sent by";
      case ReturnEvent.ColleagueProposed.COLLEAGUE -> "Colleague’s name";
      case ReturnEvent.ColleagueProposed.EMAIL -> "Colleague’s email address";
      case ReturnEvent.ColleagueProposed.TELEPHONE -> "Colleague’s telephone number";
      case ActionPlanEvent.Recommended.TEXT -> "Recommendation";
      case ActionPlanEvent.Recommended.HOW -> "How practice should change";
      case ActionPlanEvent.RecommendationAnswered.REWORDED -> "The new words keep its actions";
      case ActionPlanEvent.Recommended.FROM_REPORT -> "From the signed-off report";
      case ActionPlanEvent.ActionAgreed.TYPE -> "Type of action";
      case ActionPlanEvent.ActionAgreed.IMPORTED -> "From an imported plan";
      case ActionPlanEvent.ActionAgreed.OWNERS -> "Owners";
      case ActionPlanEvent.ActionReported.DONE_ON -> "Date completed";
      case ActionPlanEvent.ActionAgreed.TEXT -> "Action to be taken";
      case ActionPlanEvent.ActionAgreed.MEASURE -> "Measure of success";
      case ActionPlanEvent.ImpactCheckBooked.METHOD -> "How it will be checked";
      case ActionPlanEvent.ImpactChecked.EVIDENCE -> "What the check found";
      case ActionPlanEvent.ActionReported.TEXT -> "Progress update";
      case "reason", "why" -> "Reason";
      case DecisionEvent.DISSENT -> "Reasons for dissent";
      case DisclosureEvent.MatchesConfirmed.REASON -> "Why the words can be shared";
      case NoteEvent.CaseNoteAdded.TEXT -> "Note";
      case LogEvent.CALL_WITH -> "Call with";
      case LogEvent.EMAIL_WITH -> "Email with";
      case LogEvent.FROM -> "From";
      case LogEvent.TO -> "To";
      case LogEvent.CC -> "Copied to";
      case LogEvent.SUBJECT -> "Subject";
      case LogEvent.BODY -> "Text of the email";
      case LogEvent.ToDoSet.WHAT -> "To-do";
      case ProtectionReviewed.REASON -> "Reason";
      case ProtectionReviewed.PHRASE -> "Words allowed";
      case CommentEvent.DraftCirculated.MESSAGE -> "Message";
      case CommentEvent.FactCheckDeclined.REASON -> "Why it was not sent";
      case CommentEvent.DraftCommented.WHERE -> "Page or paragraph";
      case CommentEvent.DraftCommented.TEXT -> "Comment";
      case CommentEvent.CommentAnswered.REPLY -> "Answer";
      case LearningEvent.FINDING -> "Finding";
      case LearningEvent.TITLE -> "Title";
      case LearningEvent.VENUE -> "Venue or joining details";
      case LearningEvent.ATTENDEE -> "Attendee";
      case LearningEvent.BRIEFED -> "Who was briefed";
      case LearningEvent.PARTICIPANT -> "Name";
      case LearningEvent.PARTICIPANT_EMAIL -> "Email address";
      case LearningEvent.LINES_LEFT_OUT -> "Lines left out of the list";
      case LearningEvent.MANAGER_EMAIL -> "Manager’s email address";
      case PastStep.APPOINTEE -> "Person appointed";
      case ReviewEvent.ReviewOpened.OWN_REFERENCE -> "Your reference";
      case CommissionEvent.NAME -> "Candidate’s name";
      case CommissionEvent.ADDRESS -> "Candidate’s email address";
      case CommissionEvent.NOTES -> "Experience and interests";
      case CommissionEvent.DESCRIPTION -> "What it is for";
      case CommissionEvent.MESSAGE -> "Message";
      case ReportEvent.ReportSectionSaved.TEXT -> "Text";
      case ReportEvent.ReportFiguresFrozen.TABLES -> "Tables";
      case PublicationEvent.TITLE -> "Public title";
      case PublicationEvent.SUMMARY -> "Public summary";
      case PublicationEvent.REVIEWER -> "Reviewer’s name";
      case PublicationEvent.OTHER_NAMES -> "Other names to search for";
      case PublicationEvent.EDITION_NOTE -> "What has changed";
      case PublicationEvent.COPY_DIFFERS -> "The PDF copy has different words";
      case PublicationEvent.COPY_NOT_COMPARED -> "The PDF copy could not be compared";
      case PublicationEvent.MATCH_REASON -> "Why the details found can be published";
      case PublicationEvent.COPIED_VERSION -> "Version that was copied";
      case PublicationEvent.ADDRESS -> "Web address";
      case ScrutinyAuditEvent.OWN_OPTION -> "Scrutineer’s own decision";
      case ScrutinyAuditEvent.OWN_REASONS -> "Scrutineer’s reasons";
      case ScrutinyAuditEvent.FINDINGS -> "Findings";
      case ScrutinyAuditEvent.CONCLUSIONS -> "Conclusions";
      case ScrutinyAuditEvent.TOTALS -> "Results";
      case ScrutinyAuditEvent.CHALLENGED -> "Decisions challenged";
      case ScrutinyAuditEvent.SUBJECT -> "Subject";
      case ScrutinyAuditEvent.NOTES -> "Notes";
      case ScrutinyRules.VERDICT_ID -> ScrutinyRules.VERDICT.label();
      case ScrutinyRules.REASONS_ID -> "Reasons for disagreeing";
      case ScrutinyRules.POINT_ID -> "Point for the report";
      case AttachedFile.NAME -> "File";
      case AttachedFile.FROM_REFERRER -> "Sent by the referrer";
      case AttachedFile.HASH -> "SHA-256 of the file";
      default ->
          Referrer.field(id)
              .map(Field::label)
              .or(() -> PublishedFileKind.ofKey(id).map(PublishedFileKind::label))
              .orElse(id);
    };
  }

  /** Returns the name of a role, such as "Business Manager" or "Police, Review Panel". */
  public static String holding(Framework framework, Holding holding) {
    if (holding instanceof HoldsPost post) {
      return framework.register().postName(post.post());
    }
    if (holding instanceof HoldsReviewRole role) {
      return framework.register().postName(role.post()) + ", for one review";
    }
    if (holding instanceof HoldsSeat seat) {
      return seat(framework, seat.body(), seat.seat());
    }
    return holding instanceof Deputises seat
        ? "Deputy: " + seat(framework, seat.body(), seat.seat())
        : "Works for " + agency(framework, ((WorksFor) holding).agency());
  }

  private static String seat(Framework framework, String body, String seat) {
    return framework
        .body(body)
        .map(
            b ->
                b.seat(seat)
                        .map(Seat::name)
                        .orElseGet(() -> Sentence.ofId(seat) + " (no longer in the policy)")
                    + ", "
                    + b.name())
        .orElse(seat);
  }
}
