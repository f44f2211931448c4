package org.candour.operating;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.body.appointment.HoldsPost;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.ComingRound;
import org.candour.casework.people.AccountProfile;
import org.candour.casework.people.ComingIn;
import org.candour.casework.people.FirstPeople;
import org.candour.casework.request.Clocks;
import org.candour.casework.secret.Secret;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredPartnership;
import org.candour.casework.store.opening.ClosingRow;
import org.candour.casework.store.opening.InvitationRow;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Accepts invitations through single-use links, binding the account that the user signs in with. A
 * partnership's first administrator gets their link from the service operator; all other users get
 * theirs from the business unit.
 */
@ApplicationScoped
public class Joining {
  private final Store store;
  private final FirstPeople first;
  private final ComingRound round;
  private final ServiceOperators operators;
  private final Casework casework;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Joining() {
    this.store = null;
    this.first = null;
    this.round = null;
    this.operators = null;
    this.casework = null;
    this.clock = null;
  }

  @Inject
  public Joining(
      Store store,
      FirstPeople first,
      ComingRound round,
      ServiceOperators operators,
      Casework casework,
      InstantSource clock) {
    this.store = store;
    this.first = first;
    this.round = round;
    this.operators = operators;
    this.casework = casework;
    this.clock = clock;
  }

  /** The status of a link, with the message shown if it cannot be used. */
  public enum Standing {
    /** The link can be used. */
    OPEN("", ""),
    /** The link has already been used. */
    USED(
        "Somebody has come in by this link, and it works once.",
        "If that was you, sign in as you did then. If not, tell whoever sent it to you at once."),
    /** The signed-in user has already used the link. */
    IN("You have come in by this link.", "Go to your work."),
    /** The link has expired. */
    ENDED("The link could be used for 7 days.", "Ask whoever sent it to you for a new one."),
    /** A newer link has replaced it. */
    REPLACED(
        "Another link was sent to you since, and this one works no more.",
        "Use the link in the newest message."),
    /** The invitation was withdrawn. */
    WITHDRAWN(
        "The partnership has withdrawn this invitation.",
        "If you think that is wrong, ask whoever sent it to you."),
    /** The signed-in account has used it and is waiting for the business unit. */
    WAITING(
        "The business unit needs to confirm your account, because it is not verified for the email"
            + " address that was invited. You have no access until they do.",
        "They have been notified. Open this link again to check their decision. If it is urgent,"
            + " ring the person who invited you."),
    /** The business unit declined the signed-in account. */
    DECLINED(
        "The business unit did not confirm your account, so you do not have access.",
        "If the invitation was meant for you, use the new link and sign in with the account for the"
            + " invited email address, or contact the business unit."),
    /** The signed-in user may not use the link; the reasons say why. */
    REFUSED("", ""),
    /** The link does not exist or has been superseded. */
    UNKNOWN(
        "Part of the link may be missing, or a newer one was made since.",
        "Copy the whole link from the newest message, or ask whoever sent it to you for a new"
            + " one."),
    /** The signed-in user is a service operator, who may hold no role in a partnership. */
    OPERATOR(
        "You run this service, so you hold nothing in any partnership.",
        "Send the link to the person it was made for. It still works.");

    private final String says;
    private final String remedy;

    Standing(String says, String remedy) {
      this.says = says;
      this.remedy = remedy;
    }

    /** Returns why the link cannot be used, with a remedy. */
    Reason reason() {
      return Reason.integrity("link", says).toMend(remedy);
    }
  }

  /**
   * What a link is for.
   *
   * @param partnership its name; empty unless the link is open
   * @param name of the person it was made for; empty unless the link is open
   * @param first whether they run the partnership first
   * @param needsConfirmation whether the signed-in account would have to wait for the business unit
   * @param reasons why it cannot be used, with what to do
   */
  public record Invited(
      Standing standing,
      String partnership,
      String name,
      boolean first,
      boolean needsConfirmation,
      List<Reason> reasons) {
    public Invited {
      reasons = List.copyOf(reasons);
    }

    /** Creates the result for an unusable link. */
    public static Invited not(Standing why) {
      return new Invited(
          why, "", "", false, false, why == Standing.OPEN ? List.of() : List.of(why.reason()));
    }
  }

  /** Looks up a link by partnership id and secret. */
  public Invited find(String partnership, String secret) {
    Instant now = Clocks.now(clock);
    return id(partnership)
        .flatMap(
            p ->
                Secret.of(secret)
                    .flatMap(
                        said ->
                            person(p, said)
                                .map(Joining::invited)
                                .or(() -> store.untilDone(tx -> find(tx, p, said, now)))))
        .orElseGet(() -> Invited.not(Standing.UNKNOWN));
  }

  /** Looks up a link for a signed-in user. A link used by another account is refused. */
  public Invited find(String partnership, String secret, PersonId person, AccountProfile profile) {
    Invited link =
        id(partnership)
            .flatMap(
                p -> Secret.of(secret).flatMap(said -> person(new Who(p, person), profile, said)))
            .map(Joining::invited)
            .orElseGet(() -> find(partnership, secret));
    return link.standing() == Standing.USED ? join(partnership, secret, person, profile) : link;
  }

  /** Finds an invitation issued by the business unit. Empty for a first administrator's link. */
  private Optional<ComingIn.Found> person(PartnershipId p, Secret secret) {
    return isPersonLink(p, secret) ? casework.comingIn().find(p, secret) : Optional.empty();
  }

  private Optional<ComingIn.Found> person(Who who, AccountProfile profile, Secret secret) {
    return isPersonLink(who.partnership(), secret)
        ? casework.comingIn().find(who, profile, secret)
        : Optional.empty();
  }

  private boolean isPersonLink(PartnershipId p, Secret secret) {
    return store.untilDone(tx -> tx.openings().link(p, secret.hash())).isPresent();
  }

  private static Invited invited(ComingIn.Found its) {
    return its.standing() == ComingIn.Standing.OPEN
        ? new Invited(
            Standing.OPEN, its.partnership(), its.name(), false, its.needsConfirmation(), List.of())
        : Invited.not(Standing.valueOf(its.standing().name()));
  }

  private static Optional<Invited> find(Store.Tx tx, PartnershipId p, Secret secret, Instant now) {
    boolean closed = tx.openings().closing(p).filter(ClosingRow::closed).isPresent();
    return tx.openings()
        .invitation(p)
        .filter(link -> link.secret().equals(secret.hash()) && !closed)
        .map(link -> invited(tx.partnerships().find(p), link, now));
  }

  private static Invited invited(
      Optional<StoredPartnership> partnership, InvitationRow link, Instant now) {
    if (link.taken().isPresent()) {
      return Invited.not(Standing.USED);
    }
    return now.isBefore(link.until())
        ? new Invited(
            Standing.OPEN,
            partnership.map(StoredPartnership::name).orElse(""),
            link.name(),
            true,
            false,
            List.of())
        : Invited.not(Standing.ENDED);
  }

  /**
   * Accepts an invitation, or leaves the account {@link Standing#WAITING} if it is not verified for
   * the invited address. The first person's link names no address, so any account can use it.
   */
  public Invited join(String partnership, String secret, PersonId person, AccountProfile profile) {
    if (operators.include(person)) {
      Invited link = find(partnership, secret); // "it still works" is only true of an open link
      return link.standing() == Standing.OPEN ? Invited.not(Standing.OPERATOR) : link;
    }
    Optional<Invited> one =
        id(partnership)
            .flatMap(
                p -> Secret.of(secret).flatMap(said -> join(new Who(p, person), profile, said)));
    if (one.isPresent()) {
      return one.get();
    }
    Invited invited = find(partnership, secret);
    if (invited.standing() != Standing.OPEN) {
      return invited;
    }
    PartnershipId p = new PartnershipId(partnership);
    Instant now = Clocks.now(clock);
    Secret said = Secret.of(secret).orElseThrow();
    Optional<InvitationRow> link = store.untilDone(tx -> tx.openings().invitation(p));
    if (link.filter(its -> appoint(p, person, its, said, now)).isEmpty()) {
      return Invited.not(Standing.USED);
    }
    round.derive(p); // puts the recurring duties on the first work list
    return invited;
  }

  /** Accepts an invitation issued by the business unit. Empty for any other link. */
  private Optional<Invited> join(Who who, AccountProfile profile, Secret secret) {
    return person(who, profile, secret)
        .map(
            found -> {
              if (found.account().equals(Optional.of(who.person()))) {
                return Invited.not(Standing.IN);
              }
              Outcome<ComingIn.Found> outcome = casework.comingIn().comeIn(who, profile, secret);
              if (outcome instanceof Outcome.Done<ComingIn.Found> done) {
                return invited(done.now());
              }
              boolean open = found.standing() == ComingIn.Standing.OPEN;
              if (open && outcome instanceof Outcome.Refused<?> refused) {
                return new Invited(Standing.REFUSED, "", "", false, false, refused.reasons());
              }
              return open ? Invited.not(Standing.UNKNOWN) : invited(found);
            });
  }

  /**
   * Appoints the first administrator in the same way as those named in the settings. The link is
   * consumed in the same transaction, so only one of two concurrent requests succeeds.
   */
  private boolean appoint(
      PartnershipId p, PersonId person, InvitationRow link, Secret said, Instant now) {
    Command.Appoint holds =
        new Command.Appoint(
            person,
            link.agency(),
            new HoldsPost(link.post()),
            Civil.dayOf(now),
            Optional.empty(),
            Map.of());
    try {
      return first.appoint(
          p,
          List.of(new FirstPeople.First(link.name(), holds)),
          tx -> tx.openings().take(p, said.hash(), now));
    } catch (IllegalStateException taken) {
      return false;
    }
  }

  private static Optional<PartnershipId> id(String partnership) {
    try {
      return Optional.of(new PartnershipId(partnership));
    } catch (IllegalArgumentException notOne) {
      return Optional.empty();
    }
  }
}
