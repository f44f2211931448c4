package org.candour.api.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.access.AccessView;
import org.candour.engine.access.AccessGrounds;
import org.candour.time.When;

/** The users who have access to a case, with the reasons. */
public record AccessBody(
    String reference,
    String title,
    List<Reader> readers,
    List<Request> requests,
    List<Excluded> excluded,
    boolean answers,
    boolean declares,
    List<AgencyPart> agencies)
    implements JsonBody {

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

  /** A pending access request. */
  public record Request(
      String person, String name, String capacity, Optional<String> reason, When asked) {}

  /** A user excluded by a conflict of interest. */
  public record Excluded(String person, String name, When since) {}

  static AccessBody of(AccessView view) {
    return new AccessBody(
        view.reference(),
        view.title(),
        view.readers().stream()
            .map(
                r ->
                    new Reader(
                        r.person(),
                        r.name(),
                        r.capacity(),
                        r.grounds().stream().map(AccessGrounds.Ground::says).toList(),
                        r.onRequest()))
            .toList(),
        view.waiting().stream()
            .map(w -> new Request(w.person(), w.name(), w.capacity(), w.reason(), w.asked()))
            .toList(),
        view.excluded().stream().map(e -> new Excluded(e.person(), e.name(), e.since())).toList(),
        view.answers(),
        view.declares(),
        view.agencies().stream()
            .map(a -> new AgencyPart(a.agency(), a.name(), named(a.named()), named(a.standIns())))
            .toList());
  }

  private static List<Named> named(List<AccessView.Answering> some) {
    return some.stream()
        .map(
            one ->
                new Named(
                    one.person(),
                    one.name(),
                    one.capacity(),
                    one.contact(),
                    one.telephone(),
                    one.cover().map(AccessView.StandsIn::person),
                    one.cover().map(AccessView.StandsIn::until)))
        .toList();
  }
}
