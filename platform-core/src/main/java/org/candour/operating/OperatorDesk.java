package org.candour.operating;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.body.Post;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.FirstVersion;
import org.candour.casework.request.PolicyTemplate;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.secret.MadeLink;
import org.candour.casework.secret.Secret;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredPartnership;
import org.candour.casework.store.opening.ClosingRow;
import org.candour.casework.store.opening.InvitationRow;
import org.candour.casework.store.opening.SandboxId;
import org.candour.framework.Framework;
import org.candour.operating.NewPartnership.FirstRunner;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Opens and closes partnerships on behalf of one operator. It sees their names but has no access to
 * cases.
 */
public record OperatorDesk(PersonId operator, Store store, PolicyTexts texts, InstantSource clock) {
  /** How long a first administrator's link is valid. */
  public static final Duration LINK = Duration.ofDays(7);

  private static final String AGENCY = "Select the agency that they work for";
  private static final int LONGEST = 120;
  private static final Comparator<OpenPartnership> BY_NAME =
      Comparator.comparing(p -> p.name().toLowerCase(Locale.ROOT));

  /** Returns the policy templates that a partnership can start from. */
  public List<PolicyTemplate> templates() {
    return texts.templates();
  }

  /** Returns the regions with known bank holidays, with their names. */
  public Map<String, String> regions() {
    return texts.regions();
  }

  /** Lists all partnerships except sandboxes, sorted by name. */
  public List<OpenPartnership> all() {
    return store.untilDone(
        tx ->
            tx.partnerships().all().stream()
                .filter(its -> !SandboxId.is(its.id()))
                .map(its -> partnership(tx, its))
                .sorted(BY_NAME)
                .toList());
  }

  private static OpenPartnership partnership(Store.Tx tx, StoredPartnership its) {
    return new OpenPartnership(
        its.id(),
        its.name(),
        its.openedAt(),
        tx.openings().closing(its.id()).filter(ClosingRow::closed).map(ClosingRow::at),
        tx.openings()
            .invitation(its.id())
            .map(link -> new OpenPartnership.Link(link.until(), link.taken())));
  }

  /** Creates a partnership and returns the invitation link for its first administrator. */
  public Outcome<MadeLink> open(NewPartnership wanted) {
    Optional<PolicyTemplate> template =
        templates().stream().filter(t -> t.id().equals(wanted.template())).findFirst();
    List<Reason> wrong = new ArrayList<>(wrong(wanted));
    template.ifPresent(its -> wrong.addAll(wrong(wanted.first(), its.framework())));
    Instant now = Clocks.now(clock);
    return store.untilDone(
        tx -> {
          List<StoredPartnership> others = tx.partnerships().all();
          List<Reason> all = new ArrayList<>(wrong);
          if (others.stream().anyMatch(p -> p.name().equalsIgnoreCase(wanted.name()))) {
            all.add(
                Reason.input("name", "There is a partnership of this name already")
                    .toMend(
                        "Choose another name. If you have just opened it, the list of partnerships"
                            + " makes its link anew."));
          }
          return all.isEmpty()
              ? new Outcome.Done<>(opened(tx, wanted, others, now))
              : new Outcome.Refused<>(all);
        });
  }

  private MadeLink opened(
      Store.Tx tx, NewPartnership wanted, List<StoredPartnership> others, Instant now) {
    PartnershipId p =
        ShortId.of(
            wanted.name(),
            id ->
                SandboxId.is(id)
                    || texts.shipped().containsKey(id.value())
                    || others.stream().anyMatch(other -> other.id().equals(id)));
    FirstVersion its = new FirstVersion(p, wanted.name(), wanted.region(), Civil.dayOf(now));
    Octets text = texts.begun(wanted.template(), its);
    Framework framework = texts.framework(text);
    Founding.open(tx, p, framework, text, now);
    tx.drafts().keepExamples(p, framework.version(), texts.begunExamples(wanted.template(), its));
    tx.openings().begunWith(p, wanted.template());
    return link(tx, p, wanted.first(), now);
  }

  private static MadeLink link(Store.Tx tx, PartnershipId p, FirstRunner first, Instant now) {
    Secret secret = Secret.made();
    Instant until = now.plus(LINK);
    tx.openings()
        .invite(
            p,
            new InvitationRow(
                secret.hash(),
                first.name(),
                first.agency(),
                first.post(),
                now,
                until,
                Optional.empty()));
    return new MadeLink(p, first.name(), secret, until);
  }

  /**
   * Issues a new link for the first administrator, invalidating the previous one. Not available
   * once a link has been used, since that user invites the others.
   */
  public Outcome<MadeLink> linkAnew(PartnershipId p) {
    Instant now = Clocks.now(clock);
    return store.untilDone(
        tx ->
            tx.openings()
                .invitation(p)
                .filter(before -> before.taken().isEmpty())
                .<Outcome<MadeLink>>map(
                    it ->
                        new Outcome.Done<>(
                            link(tx, p, new FirstRunner(it.name(), it.agency(), it.post()), now)))
                .orElseGet(() -> new Outcome.NotFound<>("link")));
  }

  /** Closes or reopens a partnership. Idempotent. */
  public Outcome<Boolean> close(PartnershipId p, boolean closed) {
    return store.untilDone(
        tx -> {
          if (tx.partnerships().find(p).isEmpty()) {
            return new Outcome.NotFound<Boolean>("partnership");
          }
          int before = tx.openings().closing(p).map(ClosingRow::number).orElse(0);
          boolean changes = closed != (before % 2 == 1);
          if (changes) {
            tx.openings()
                .change(p, new ClosingRow(before + 1, closed, Clocks.now(clock), operator));
          }
          return new Outcome.Done<>(changes);
        });
  }

  private List<Reason> wrong(NewPartnership wanted) {
    List<Reason> wrong = new ArrayList<>();
    name(wanted.name(), "name", "Enter the name of the partnership", wrong);
    if (!texts.regions().containsKey(wanted.region())) {
      wrong.add(Reason.input("region", "Select the region whose bank holidays count"));
    }
    if (templates().stream().noneMatch(t -> t.id().equals(wanted.template()))) {
      wrong.add(Reason.input("template", "Select what its policy begins with"));
    }
    name(wanted.first().name(), "person", "Enter the name of the first administrator", wrong);
    if (wanted.first().agency().isEmpty()) {
      wrong.add(Reason.input("agency", AGENCY));
    }
    return wrong;
  }

  private static void name(String name, String field, String missing, List<Reason> wrong) {
    if (name.isBlank()) {
      wrong.add(Reason.input(field, missing));
    } else if (name.length() > LONGEST || name.codePoints().anyMatch(Character::isISOControl)) {
      wrong.add(Reason.input(field, "The name must be one line of at most 120 characters"));
    } else if (name.codePoints().noneMatch(Character::isLetter)) {
      wrong.add(Reason.input(field, "The name must have letters in it"));
    }
  }

  private static List<Reason> wrong(FirstRunner first, Framework framework) {
    List<Reason> wrong = new ArrayList<>();
    if (!first.agency().isEmpty() && !framework.agencies().containsKey(first.agency())) {
      wrong.add(
          Reason.input("agency", "Select another agency: this template does not have that one"));
    }
    if (Optional.ofNullable(framework.posts().get(first.post())).filter(Post::runs).isEmpty()) {
      wrong.add(Reason.input("post", "Select the post by which they run the partnership"));
    }
    return wrong;
  }
}
