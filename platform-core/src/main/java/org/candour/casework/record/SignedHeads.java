package org.candour.casework.record;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.candour.casework.request.Clocks;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredCalendar;
import org.candour.casework.store.StoredFramework;
import org.candour.casework.store.StoredPartnership;
import org.candour.proof.Frontier;
import org.candour.proof.Head;
import org.candour.proof.HeadsFolder;
import org.candour.proof.Leaf;
import org.candour.proof.LeafTree;
import org.candour.proof.Merkle;
import org.candour.proof.Octets;
import org.candour.proof.Outside;
import org.candour.proof.PublicKeyOf;
import org.candour.proof.SignedHead;
import org.candour.proof.SigningKey;
import org.candour.tenancy.PartnershipId;

/**
 * Signs a new tree head over a partnership's audit trail whenever it has grown, and copies the head
 * outside the database.
 *
 * <p>Refuses to sign if the audit trail no longer contains what was signed before.
 */
@ApplicationScoped
public class SignedHeads {
  /** How often an idle partnership gets a new head, which attests that nothing was written. */
  static final Duration AT_REST = Duration.ofHours(24);

  private static final int AT_ONCE = 500;

  /** The number of journals read per batch. */
  private static final int JOURNALS = 200;

  private final Store store;
  private final SigningKey key;
  private final HeadsFolder folder;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected SignedHeads() {
    this.store = null;
    this.key = null;
    this.folder = null;
    this.clock = null;
  }

  @Inject
  public SignedHeads(Store store, SigningKey key, HeadsFolder folder, InstantSource clock) {
    this.store = store.unhurried();
    this.key = key;
    this.folder = folder;
    this.clock = clock;
  }

  /**
   * The result of a signing attempt.
   *
   * @param signed the new head; empty if nothing had changed
   * @param refused why signing was refused, in a sentence with no personal data
   */
  public record Sealed(Optional<SignedHead> signed, Optional<String> refused) {}

  public List<PartnershipId> partnerships() {
    return store.untilDone(tx -> tx.partnerships().all()).stream()
        .map(StoredPartnership::id)
        .toList();
  }

  /** Returns every public key that has signed a head on this service, with the current one last. */
  public Set<PublicKeyOf> keys() {
    Set<PublicKeyOf> keys = new LinkedHashSet<>();
    for (PartnershipId p : partnerships()) {
      keys.addAll(store.untilDone(tx -> tx.heads().keys(p)));
    }
    keys.remove(key.known());
    keys.add(key.known());
    return keys;
  }

  /** Returns the next batch of a partnership's heads after the given counter, in order. */
  public List<SignedHead> after(PartnershipId p, long counter) {
    return store.untilDone(tx -> tx.heads().after(p, counter, AT_ONCE));
  }

  SigningKey key() {
    return key;
  }

  /** Signs a new head if the audit trail has grown, and updates the external copy. */
  public Sealed seal(PartnershipId p) {
    try {
      outside(p); // first, so that nothing is signed if the external copy disagrees
      Optional<SignedHead> signed = signed(p);
      if (signed.isPresent()) {
        outside(p);
      }
      return new Sealed(signed, Optional.empty());
    } catch (Unsound | IllegalStateException e) {
      return new Sealed(Optional.empty(), Optional.of(String.valueOf(e.getMessage())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void outside(PartnershipId p) throws IOException {
    outside(p, OptionalLong.empty());
  }

  private void outside(PartnershipId p, OptionalLong kept) throws IOException {
    List<PublicKeyOf> all = store.untilDone(tx -> tx.heads().keys(p));
    if (!all.isEmpty()) {
      folder.bringUp(p.value(), key.known(), all, new Following(p, kept));
    }
  }

  private final class Following implements HeadsFolder.After {
    private final PartnershipId p;
    private final OptionalLong kept;

    Following(PartnershipId p, OptionalLong kept) {
      this.p = p;
      this.kept = kept;
    }

    @Override
    public List<SignedHead> heads(long counter) {
      return after(p, counter);
    }

    @Override
    public OptionalLong kept() {
      return kept;
    }
  }

  /**
   * Returns the counter of the last head that survived a database restore: the database's newest,
   * unless the external copy diverges at an earlier one.
   */
  long kept(PartnershipId p) throws IOException {
    Outside outside = folder.outside(p.value());
    long newest =
        store.untilDone(tx -> tx.heads().newest(p)).map(it -> it.head().counter()).orElse(0L);
    long kept = Math.min(outside.last(), newest);
    while (kept > 0 && !after(p, kept - 1).stream().findFirst().equals(outside.head(kept))) {
      kept--;
    }
    return kept == outside.last() ? newest : kept;
  }

  /** Returns the external heads after the given one, which the restored database lacks. */
  List<Outside.Lost> lostAfter(PartnershipId p, long kept) throws IOException {
    return folder.outside(p.value()).lostAfter(kept);
  }

  /**
   * Signs what was written after a restore and continues the external copy from the last surviving
   * head. Call only if the restore has been confirmed from outside the database.
   */
  void goOn(PartnershipId p, long kept) throws IOException {
    signed(p);
    outside(p, OptionalLong.of(kept));
  }

  private Optional<SignedHead> signed(PartnershipId p) {
    return store.untilDone(tx -> new Signing(p, tx.heads(), tx.partnerships()).sign());
  }

  /** Thrown when the audit trail fails an integrity check and must not be signed. */
  private static final class Unsound extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unsound(String says) {
      super(says, null, false, false);
    }
  }

  /** Signs one head within a transaction. */
  private final class Signing {
    private final PartnershipId p;
    private final Store.Heads heads;
    private final Store.Partnerships partnerships;
    private final Map<String, Leaf> before = new HashMap<>();
    private final List<Leaf> anew = new ArrayList<>();

    Signing(PartnershipId p, Store.Heads heads, Store.Partnerships partnerships) {
      this.p = p;
      this.heads = heads;
      this.partnerships = partnerships;
    }

    Optional<SignedHead> sign() {
      Instant now = Clocks.now(clock);
      Optional<Head> last = heads.newest(p).map(SignedHead::head);
      LeafTree tree = new LeafTree();
      heads.leaves(p).forEach(leaf -> before.put(leaf.key(), leaf));
      before.values().forEach(tree::put);
      texts();
      journals();
      boolean rests = last.map(h -> h.made().plus(AT_REST).isAfter(now)).orElse(false);
      if (anew.isEmpty() && rests) {
        return Optional.empty();
      }
      anew.forEach(tree::put);
      heads.know(p, key.known(), now);
      SignedHead signed = key.sign(head(tree, last, now));
      heads.append(p, signed, anew);
      return Optional.of(signed);
    }

    private Head head(LeafTree tree, Optional<Head> last, Instant now) {
      return new Head(
          p.value(),
          last.map(Head::counter).orElse(0L) + 1,
          last.map(Head::made).filter(now::isBefore).orElse(now),
          tree.size(),
          tree.entries(),
          tree.root(),
          last.map(Head::hash).orElse(Head.start()),
          key.known().id());
    }

    private void texts() {
      for (StoredFramework one : partnerships.frameworks(p)) {
        text(Leaf.ofText(Leaf.Kind.FRAMEWORK, one.version(), one.text().sha256()));
      }
      for (StoredCalendar one : partnerships.calendars(p)) {
        text(Leaf.ofText(Leaf.Kind.CALENDAR, one.version(), one.body().sha256()));
      }
      if (before.keySet().stream().anyMatch(k -> !k.startsWith("journal"))) {
        throw new Unsound("a published text that was signed is gone");
      }
    }

    private void text(Leaf leaf) {
      Leaf signed = before.remove(leaf.key());
      if (signed == null) {
        anew.add(leaf);
      } else if (!signed.equals(leaf)) {
        throw new Unsound("the published text “" + leaf.key() + "” is another than was signed");
      }
    }

    private void journals() {
      Map<String, Optional<Leaf>> changed = new LinkedHashMap<>();
      for (Store.Heads.End end : heads.ends(p)) {
        Leaf signed = before.remove(Leaf.Kind.JOURNAL.word() + " " + end.subject());
        boolean same =
            signed != null && signed.place() == end.place() && signed.hash().equals(end.hash());
        if (!same) {
          changed.put(end.subject(), Optional.ofNullable(signed));
        }
      }
      if (!before.isEmpty()) {
        throw new Unsound("a journal that was signed is gone");
      }
      List<String> subjects = new ArrayList<>(changed.keySet());
      if (!folder.knowsErased(p.value())) {
        erased(List.of());
      }
      for (int from = 0; from < subjects.size(); from += JOURNALS) {
        List<String> some = subjects.subList(from, Math.min(subjects.size(), from + JOURNALS));
        Map<String, List<Store.Heads.Link>> links = heads.links(p, some);
        erased(some);
        for (String one : some) {
          anew.add(
              grown(
                  one,
                  links.getOrDefault(one, List.of()),
                  changed.getOrDefault(one, Optional.empty())));
        }
      }
    }

    /**
     * Records erasures externally before a head covers them, so that they can be repeated after a
     * restore.
     */
    private void erased(List<String> subjects) {
      try {
        List<String> anew = new ArrayList<>(heads.erased(p, subjects));
        anew.removeAll(folder.erased(p.value()));
        if (!anew.isEmpty() || !folder.knowsErased(p.value())) {
          folder.erased(p.value(), anew);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /**
     * Returns the new leaf of a journal, after checking that the journal extends the one that was
     * signed.
     */
    private static Leaf grown(String subject, List<Store.Heads.Link> links, Optional<Leaf> signed) {
      Frontier tree = new Frontier();
      Octets previous = Head.start();
      boolean held = signed.isEmpty();
      for (Store.Heads.Link link : links) {
        if (link.place() != tree.size() + 1 || !link.previous().equals(previous)) {
          throw new Unsound("the journal " + subject + " breaks off at entry " + link.place());
        }
        tree.add(Merkle.leaf(link.hash()));
        previous = link.hash();
        if (signed.isPresent() && signed.get().place() == tree.size()) {
          held = signed.get().hash().equals(previous) && signed.get().entries().equals(tree.root());
        }
      }
      if (!held) {
        throw new Unsound("the journal " + subject + " is not the one that was signed");
      }
      return new Leaf(Leaf.Kind.JOURNAL, subject, tree.size(), previous, tree.root());
    }
  }
}
