package org.candour.application.cases.access;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.AccessDecision;

/**
 * Who has access to a case, as shown to those who manage access. An agency's contact sees only the
 * people of their own agency.
 *
 * @param agencies who represents each agency involved in the case
 * @param readers every user who has access today
 * @param waiting the pending access requests
 * @param excluded the people with a conflict of interest in the case
 * @param people the label of everyone in the partnership, by id
 * @param answers whether the caller decides access requests
 * @param together the body on whose behalf the caller decides them, only jointly with its other
 *     members
 * @param declares whether the caller may declare a conflict of interest for others
 * @param panel present if the caller may request access for a guest of the case's panel
 */
public record AccessView(
    String reference,
    String title,
    List<AgencyRepresentatives> agencies,
    List<Reader> readers,
    List<Waiting> waiting,
    List<Excluded> excluded,
    Map<String, String> people,
    boolean answers,
    Optional<String> together,
    boolean declares,
    Optional<Panel> panel,
    String tag) {
  public AccessView {
    agencies = List.copyOf(agencies);
    readers = List.copyOf(readers);
    waiting = List.copyOf(waiting);
    excluded = List.copyOf(excluded);
  }

  /**
   * Returns whether the caller manages access to the whole case, rather than only their agency's
   * representatives.
   */
  public boolean managesAccess() {
    return answers || declares;
  }

  /**
   * The people who represent one agency in the case.
   *
   * @param named the named representatives, contact first
   * @param deputies the people who stand in while no contact is set
   * @param others the people who could be named, sorted by name
   * @param proposed the person suggested as the agency's contact
   * @param sets whether the caller may set the contact
   */
  public record AgencyRepresentatives(
      String agency,
      String name,
      List<Representative> named,
      List<Representative> deputies,
      List<Representative> others,
      Optional<String> proposed,
      boolean sets) {
    public AgencyRepresentatives {
      named = List.copyOf(named);
      deputies = List.copyOf(deputies);
      others = List.copyOf(others);
    }

    /** Whether the caller may end this person's access. */
    public boolean canRemove(Representative representative) {
      return sets || !representative.contact();
    }

    public boolean hasContact() {
      return named.stream().anyMatch(Representative::contact);
    }
  }

  /**
   * An actual or possible representative of an agency.
   *
   * @param left whether they no longer have a role at the agency, and so have lost access
   * @param telephone the telephone number, shown only to those who manage the case
   * @param cover who covers for them today
   */
  public record Representative(
      String person,
      String name,
      String capacity,
      boolean contact,
      boolean left,
      Optional<String> telephone,
      Optional<StandsIn> cover) {
    /** Returns the name with the telephone number and cover details. */
    public String label() {
      return name
          + telephone.map(number -> ", " + number).orElse("")
          + cover.map(standsIn -> " (" + standsIn.label() + ")").orElse("");
    }
  }

  /**
   * The person covering for another today.
   *
   * @param until the last day of cover
   */
  public record StandsIn(String person, String name, LocalDate until) {
    /** Returns the text shown after the absent person's name. */
    public String label() {
      return "away until " + LondonTime.format(until) + ", " + name + " is covering";
    }
  }

  /**
   * A user who has access.
   *
   * @param onRequest the last day, inclusive, of access granted on request
   */
  public record Reader(
      String person,
      String name,
      String capacity,
      List<AccessDecision.AccessReason> accessReasons,
      Optional<LocalDate> onRequest) {}

  /**
   * The panel that a specialist can join for this case.
   *
   * @param candidates the ids of the people for whom access can be requested
   */
  public record Panel(String name, Set<String> candidates) {}

  /**
   * A pending access request. The reason is empty if it has been erased.
   *
   * @param forPanel present, and true, if the business unit made it for a guest of the panel
   */
  public record Waiting(
      String person,
      String name,
      String capacity,
      Optional<String> reason,
      EventTime asked,
      Optional<Boolean> forPanel) {}

  /**
   * A person who is denied access.
   *
   * @param note why the service recorded it; empty if a person did
   */
  public record Excluded(String person, String name, EventTime since, Optional<String> note) {}
}
