package org.candour.application.people;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.people.Vacancy;
import org.candour.engine.people.VacantAgencyPost;

/**
 * A partnership's people and their appointments, for all dates.
 *
 * @param on the date for which seats and vacancies are shown, using the version in force on it
 * @param now the instant that determines which appointments are current
 * @param unheld the posts that every agency must fill and that some have not
 * @param names display names by person id
 * @param manages whether the viewer may add and appoint people
 * @param audits whether the viewer may read the partnership's journal
 * @param tried the people whose invitation link was tried again after they accepted it, and when
 * @param link the link for a person just invited, if it is to be passed on manually
 * @param tag the journal's version tag, for optimistic locking
 * @param scheduled the approved version that has yet to take effect, whose roles can be filled now
 */
public record PeopleView(
    Framework framework,
    LocalDate on,
    Instant now,
    Roster roster,
    List<Vacancy> vacancies,
    List<VacantAgencyPost> unheld,
    Map<String, String> names,
    boolean manages,
    boolean audits,
    Map<PersonId, Instant> tried,
    Optional<IssuedInvitationLink> link,
    String tag,
    Optional<Framework> scheduled) {
  public PeopleView {
    vacancies = List.copyOf(vacancies);
    unheld = List.copyOf(unheld);
    names = Map.copyOf(names);
    tried = Map.copyOf(tried);
  }

  /** Returns a copy with an invitation link, which is shown only once. */
  PeopleView withLink(IssuedInvitationLink issued) {
    return new PeopleView(
        framework,
        on,
        now,
        roster,
        vacancies,
        unheld,
        names,
        manages,
        audits,
        tried,
        Optional.of(issued),
        tag,
        scheduled);
  }

  /** Whether the viewer may see and change a person's telephone number and cover. */
  public boolean canEditContactDetails(Caller viewer, PersonId person) {
    return manages || person.equals(viewer.user().person());
  }

  /**
   * Whether the viewer may move a person to a new account. An invitee or a fictional person has
   * none.
   */
  public boolean canChangeAccount(Caller viewer, PersonId person) {
    return viewer.canManageAccounts()
        && !InvitedPerson.isProvisional(person)
        && !SandboxId.isSandbox(viewer.user().partnership());
  }

  /** Whether the viewer may end the sessions of this person, who must have a role today. */
  public boolean canEndSessions(Caller viewer, PersonId person) {
    return canChangeAccount(viewer, person)
        && !viewer.user().person().equals(person)
        && !roster().appointments().at(now()).heldBy(person, LondonTime.dayOf(now())).isEmpty();
  }
}
