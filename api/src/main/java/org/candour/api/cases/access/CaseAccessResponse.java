package org.candour.api.cases.access;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.access.AccessView;
import org.candour.domain.time.EventTime;
import org.candour.engine.access.AccessDecision;

/** The users who have access to a case, with the reasons. */
public record CaseAccessResponse(
    String reference,
    String title,
    List<Reader> readers,
    List<AccessView.Waiting> requests,
    List<Excluded> excluded,
    boolean answers,
    boolean declares,
    List<AgencyPart> agencies)
    implements JsonResponse {

  /**
   * The representatives of an agency involved in the case.
   *
   * @param people the named representatives, contact first
   * @param standIns the users who deputise while the agency has no contact
   */
  public record AgencyPart(String agency, String name, List<Named> people, List<Named> standIns) {}

  /** A representative of an agency. */
  public record Named(
      String person,
      String name,
      String capacity,
      boolean contact,
      Optional<String> telephone,
      Optional<String> coveredBy,
      Optional<LocalDate> coveredUntil) {}

  /**
   * A user with access to the case.
   *
   * @param grounds the reasons for access, as text
   * @param until the last day of access granted on request
   */
  public record Reader(
      String person,
      String name,
      String capacity,
      List<String> grounds,
      Optional<LocalDate> until) {}

  /** A user excluded by a conflict of interest. */
  public record Excluded(String person, String name, EventTime since) {}

  static CaseAccessResponse of(AccessView view) {
    return new CaseAccessResponse(
        view.reference(),
        view.title(),
        view.readers().stream()
            .map(
                r ->
                    new Reader(
                        r.person(),
                        r.name(),
                        r.capacity(),
                        r.accessReasons().stream()
                            .map(AccessDecision.AccessReason::message)
                            .toList(),
                        r.onRequest()))
            .toList(),
        view.waiting(),
        view.excluded().stream().map(e -> new Excluded(e.person(), e.name(), e.since())).toList(),
        view.answers(),
        view.declares(),
        view.agencies().stream()
            .map(a -> new AgencyPart(a.agency(), a.name(), named(a.named()), named(a.deputies())))
            .toList());
  }

  private static List<Named> named(List<AccessView.Representative> representatives) {
    return representatives.stream()
        .map(
            representative ->
                new Named(
                    representative.person(),
                    representative.name(),
                    representative.capacity(),
                    representative.contact(),
                    representative.telephone(),
                    representative.cover().map(AccessView.StandsIn::person),
                    representative.cover().map(AccessView.StandsIn::until)))
        .toList();
  }
}
