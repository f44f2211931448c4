package org.candour.web.returns;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.casework.cases.CaseView;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;

/**
 * View model of the page on which the business unit asks agencies and tracks their answers.
 *
 * @param steps the steps that agencies answer in this review; the first is the current one
 * @param agencies the agencies not yet asked
 * @param owing the agencies that can be given their own deadline
 * @param runs whether the user may ask and remind; other users only see the status
 */
public record AgenciesPage(
    String caseTitle,
    String action,
    String back,
    List<AskedStep> steps,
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

  static AgenciesPage of(
      CaseView view,
      ReviewStanding review,
      List<AskedStep> steps,
      List<AgencyAnswers> contacts,
      Submitted said,
      List<FieldError> wrong) {
    String address = CaseHead.address(view.caller(), view.reference());
    Set<String> asked =
        steps.stream()
            .limit(1)
            .flatMap(step -> step.rows().stream())
            .map(AskedStep.Row::agency)
            .collect(Collectors.toSet());
    Set<String> known =
        said.fields().isEmpty() && asked.isEmpty()
            ? known(view, review)
            : Set.copyOf(said.all(AgenciesForm.AGENCIES));
    return new AgenciesPage(
        CaseHead.name(view),
        address + Addresses.of("reviews", review.review(), "agencies"),
        address,
        steps,
        view.framework().agencies().values().stream()
            .filter(a -> !asked.contains(a.id()))
            .map(
                a ->
                    new Agency(
                        a.id(), a.name(), known.contains(a.id()), people(a.id(), contacts, said)))
            .toList(),
        view.framework().agencies().values().stream()
            .filter(a -> steps.stream().limit(1).noneMatch(step -> answered(step, a.id())))
            .map(a -> new Pick(a.id(), a.name(), said.is(AgenciesForm.ONE, a.id())))
            .toList(),
        Question.Parts.of(AgenciesForm.UNTIL, said),
        said.text(AgenciesForm.WHY),
        said.text(AgenciesForm.WORDS),
        view.caller().runs(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }

  private static boolean answered(AskedStep step, String agency) {
    return step.rows().stream().anyMatch(row -> row.agency().equals(agency) && !row.missing());
  }

  /** Returns the agencies already linked to the case: the referrer and those asked before. */
  private static Set<String> known(CaseView view, ReviewStanding review) {
    return Stream.concat(
            Stream.of(review.agency()),
            view.assessment().reviews().stream()
                .flatMap(other -> other.steps().stream())
                .filter(step -> step.step().owner().code().equals("involved"))
                .map(StepStanding::agencies)
                .flatMap(Set::stream))
        .collect(Collectors.toSet());
  }

  private static List<Pick> people(String agency, List<AgencyAnswers> contacts, Submitted said) {
    Optional<AgencyAnswers> its =
        contacts.stream().filter(one -> one.agency().equals(agency)).findFirst();
    String chosen = said.text(AgenciesForm.CONTACT + agency);
    String picked = chosen.isEmpty() ? its.flatMap(AgencyAnswers::proposed).orElse("") : chosen;
    return its.stream()
        .filter(one -> !one.hasContact())
        .flatMap(one -> one.others().stream())
        .map(p -> new Pick(p.person(), p.name() + ", " + p.capacity(), p.person().equals(picked)))
        .toList();
  }
}
