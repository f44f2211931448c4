package org.candour.web.cases.steps;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.form.Option;
import org.candour.web.cases.CaseIdentity;
import org.candour.web.cases.ContactPauseWarning;
import org.candour.web.cases.EarlierDecision;
import org.candour.web.cases.PlanSummary;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.common.ReasonView;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.actions.AddActionsPage;
import org.candour.web.reviews.actions.NoActionFields;
import org.candour.web.reviews.documents.StepDocuments;
import org.candour.web.reviews.reports.ReportSummary;
import org.jspecify.annotations.Nullable;

/**
 * View model of the form for one action on a step.
 *
 * @param notice the email panel, if the step is a notice
 * @param plan the fields for recommendations and actions; null if the form has none
 * @param unanswered the recommendations that can be answered without an action
 * @param following the tasks that can be done straight after it, on the same form
 * @param departs whether the action or one of its options needs a reason for not following the
 *     procedure
 * @param onlyBy who must do it, if the user can only report it; otherwise empty
 * @param dateQuestion asks when it happened, if that is one of the main questions; otherwise empty
 */
public record StepPage(
    CaseIdentity identity,
    String action,
    String back,
    String heading,
    Briefing briefing,
    ChallengeList challenges,
    StepDocuments documents,
    NoticePanel notice,
    Choice choice,
    Fields fields,
    @Nullable AddActionsPage plan,
    List<NoActionFields> unanswered,
    List<FollowingTask.View> following,
    boolean departs,
    String onlyBy,
    String dateQuestion) {
  private static final Pattern STEP = Pattern.compile("(.*)/reviews/([^/]+)/steps/([^/]+).*");

  /** Whether the form has an input for a file. */
  public boolean takesFiles() {
    return !documents.uploads().isEmpty()
        || following.stream().anyMatch(task -> !task.uploads().isEmpty());
  }

  public boolean asksForPlan() {
    return plan != null;
  }

  /** Returns the URL for attaching files to this step, or empty for a duty of the case itself. */
  public String files() {
    Matcher matcher = STEP.matcher(action);
    return matcher.matches()
        ? matcher.group(1) + "/files?to=" + matcher.group(2) + "/" + matcher.group(3) + "#attach"
        : "";
  }

  /**
   * What the user should know before they act.
   *
   * @param notes the policy's guidance, the quotes or costs behind the step, how a body agrees, and
   *     which members have agreed to what
   * @param notAnswered for a decision, the agencies with outstanding returns
   * @param stillOpen for a decision, the fact checks and questions that are waiting for agencies
   * @param earlier the decisions that this step responds to
   * @param reports the report that this step sends, if any
   * @param scrutinyReportHref the scrutineer's submitted report; empty if the user has none to read
   */
  public record Briefing(
      String owner,
      ReasonView rule,
      List<ReasonView> refused,
      List<String> notes,
      List<String> notAnswered,
      List<String> stillOpen,
      List<ReferralSummary> referrals,
      List<EarlierDecision> earlier,
      List<PlanSummary> plan,
      List<String> familyViews,
      List<ReportSummary> reports,
      String scrutinyReportHref,
      List<ContactPauseWarning> pause) {}

  /** The choice between the action's options. */
  public record Choice(String legend, List<OptionView> options) {}

  /**
   * A question, which the page reveals when an option that needs it is selected.
   *
   * @param onlyFor names those options; empty if every option needs it
   * @param notFor the positions of the other options, from 1
   */
  public record Asked(Question question, String onlyFor, List<Integer> notFor) {}

  /**
   * What the form asks besides the option.
   *
   * @param answeredByReport whether any question that the report covers has Yes selected
   * @param hidesSubjects whether this is an audit whose subjects some readers know only by number
   * @param joint the other reviews of the case that need the same answer
   */
  public record Fields(
      List<Question.Pick> agencies,
      Day day,
      boolean asksReason,
      List<Asked> questions,
      OptionalDecisionQuestions.View optional,
      boolean answeredByReport,
      boolean hidesSubjects,
      List<Option> joint) {}

  /**
   * The date field of the form.
   *
   * @param name the field name; empty if no date is needed
   * @param planned the step's planned date; empty if it has none
   * @param submitted the date as submitted; submitting it again confirms it despite any warning
   */
  public record Day(String name, String planned, String submitted) {}
}
