package org.candour.web.returns;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.access.AccessView.AgencyRepresentatives;
import org.candour.application.cases.CaseView;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;
import org.candour.web.form.Question;
import org.candour.web.form.Question.Pick;

/**
 * View model of the page on which the business unit asks agencies and tracks their answers.
 *
 * @param steps the steps that agencies answer in this review; the first is the current one
 * @param agencies the agencies not yet asked
 * @param owing the agencies that can be given their own deadline
 * @param runs whether the user may ask and remind; other users only see the status
 */
public record AgencyRequestPage(
    String caseTitle,
    String action,
    String back,
    List<AgencyStepView> steps,
    List<Agency> agencies,
    List<Pick> owing,
    Question.Parts until,
    String why,
    String words,
    boolean runs,
    String key,
    ErrorSummary wrong) {

  /**
   * An agency that can be asked.
   *
   * @param people the candidates for its contact
   */
  public record Agency(String value, String label, boolean picked, List<Pick> people) {}

  static AgencyRequestPage of(
      CaseView view,
      ReviewStatus review,
      List<AgencyStepView> steps,
      List<AgencyRepresentatives> contacts,
      FormData formData,
      List<FieldError> wrong) {
    String address = CaseHeader.url(view.caller(), view.reference());
    Set<String> asked =
        steps.stream()
            .limit(1)
            .flatMap(step -> step.rows().stream())
            .map(AgencyStepView.Row::agency)
            .collect(Collectors.toSet());
    Set<String> known =
        formData.fields().isEmpty() && asked.isEmpty()
            ? known(view, review)
            : Set.copyOf(formData.all(AgencyRequestForm.AGENCIES));
    return new AgencyRequestPage(
        CaseHeader.name(view),
        address + Urls.of("reviews", review.review(), "agencies"),
        address,
        steps,
        view.framework().agencies().values().stream()
            .filter(a -> !asked.contains(a.id()))
            .map(
                a ->
                    new Agency(
                        a.id(),
                        a.name(),
                        known.contains(a.id()),
                        people(a.id(), contacts, formData)))
            .toList(),
        view.framework().agencies().values().stream()
            .filter(a -> steps.stream().limit(1).noneMatch(step -> answered(step, a.id())))
            .map(
                a ->
                    new Pick(
                        a.id(),
                        a.name(),
                        formData.is(AgencyRequestForm.OWN_DEADLINE_AGENCY, a.id())))
            .toList(),
        Question.Parts.of(AgencyRequestForm.UNTIL, formData),
        formData.text(AgencyRequestForm.WHY),
        formData.text(AgencyRequestForm.WORDS),
        view.caller().runs(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }

  private static boolean answered(AgencyStepView step, String agency) {
    return step.rows().stream().anyMatch(row -> row.agency().equals(agency) && !row.missing());
  }

  /** Returns the agencies already linked to the case: the referrer and those asked before. */
  private static Set<String> known(CaseView view, ReviewStatus review) {
    return Stream.concat(
            Stream.of(review.agency()),
            view.assessment().reviews().stream()
                .flatMap(other -> other.steps().stream())
                .filter(step -> step.step().owner().code().equals("involved"))
                .map(StepStatus::agencies)
                .flatMap(Set::stream))
        .collect(Collectors.toSet());
  }

  private static List<Pick> people(
      String agency, List<AgencyRepresentatives> contacts, FormData formData) {
    Optional<AgencyRepresentatives> agencyRepresentatives =
        contacts.stream()
            .filter(
                otherAgencyRepresentatives -> otherAgencyRepresentatives.agency().equals(agency))
            .findFirst();
    String chosen = formData.text(AgencyRequestForm.CONTACT + agency);
    String picked =
        chosen.isEmpty()
            ? agencyRepresentatives.flatMap(AgencyRepresentatives::proposed).orElse("")
            : chosen;
    return agencyRepresentatives.stream()
        .filter(otherAgencyRepresentatives -> !otherAgencyRepresentatives.hasContact())
        .flatMap(otherAgencyRepresentatives -> otherAgencyRepresentatives.others().stream())
        .map(
            representative ->
                new Pick(
                    representative.person(),
                    representative.name() + ", " + representative.capacity(),
                    representative.person().equals(picked)))
        .toList();
  }
}
