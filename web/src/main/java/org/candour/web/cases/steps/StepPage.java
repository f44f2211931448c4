package org.candour.web.cases.steps;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.web.cases.PlanSummary;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.documents.StepDocuments;
import org.candour.web.reviews.reports.ReportSummary;

/**
 * View model of the form for one action on a step.
 *
 * @param together the quotes or costs behind the step, how a body agrees, and which members have
 *     agreed to what
 * @param notAnswered for a decision, the agencies with outstanding returns
 * @param earlier the decisions that this step responds to
 * @param choosing whether this page only chooses the option, with the questions to follow
 * @param day the date field, if there is one
 * @param notice the email panel, if the step is a notice
 * @param reports the report that this step sends, if any
 * @param answeredByReport whether any question that the report covers has Yes selected
 * @param hidesSubjects whether this is an audit whose subjects some readers know only by number
 * @param chosen the label of the option chosen on the previous page; empty if it is chosen here
 */
public record StepPage(
    String reference,
    String caseTitle,
    String action,
    String back,
    String heading,
    String owner,
    ReasonView rule,
    List<ReasonView> refused,
    List<String> together,
    List<String> notAnswered,
    List<EarlierDecision> earlier,
    List<PlanSummary> plan,
    boolean choosing,
    String chosen,
    String chosenId,
    String optionsLegend,
    List<OptionView> options,
    List<Question.Pick> agencies,
    List<Question> questions,
    Day day,
    boolean asksReason,
    String reason,
    String reasonError,
    CommandOptionFields commandOptions,
    ErrorSummary errors,
    NoticePanel notice,
    List<ReportSummary> reports,
    boolean answeredByReport,
    StepDocuments documents,
    boolean hidesSubjects) {
  private static final Pattern STEP = Pattern.compile("(.*)/reviews/([^/]+)/steps/([^/]+).*");

  /** Returns the URL for attaching files to this step, or empty for a duty of the case itself. */
  public String files() {
    Matcher matcher = STEP.matcher(action);
    return matcher.matches()
        ? matcher.group(1) + "/files?to=" + matcher.group(2) + "/" + matcher.group(3) + "#attach"
        : "";
  }

  /**
   * A date field of the form.
   *
   * @param name the field name; empty if no date is needed
   * @param meant the date as submitted; submitting it again confirms it despite any warning
   */
  public record Day(
      String name, String legend, String hint, Question.Parts parts, String error, String meant) {}
}
