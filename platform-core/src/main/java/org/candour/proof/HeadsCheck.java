package org.candour.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies a partnership's signed tree heads in order. Each must link to the previous one, be
 * signed by a known key, match the root of the leaves at that time and match the external copy.
 */
final class HeadsCheck {
  private static final int AT_ONCE = 500;

  private final Holdings holdings;
  private final Outside outside;
  private final Map<String, PublicKeyOf> keys = new HashMap<>();
  private final LeafTree tree = new LeafTree();
  private final List<Fault> faults = new ArrayList<>();
  private Octets previous = Head.start();
  private long counter;
  private Optional<Fault> differs = Optional.empty();
  private Optional<SignedHead> newest = Optional.empty();

  HeadsCheck(Holdings holdings, Outside outside) {
    this.holdings = holdings;
    this.outside = outside;
  }

  /**
   * Returns the violation of the first invalid head, since later heads depend on it. A mismatch
   * with the external copy is held back until the journals have been read.
   */
  List<Fault> run() {
    holdings.keys().stream().filter(PublicKeyOf::wellNamed).forEach(k -> keys.put(k.id(), k));
    outside
        .keys()
        .ifPresent(
            known -> {
              List<String> trusted = known.stream().map(PublicKeyOf::id).toList();
              keys.keySet().retainAll(trusted);
            });
    for (List<SignedHead> some = holdings.heads(0, AT_ONCE);
        !some.isEmpty() && faults.isEmpty();
        some = holdings.heads(counter, AT_ONCE)) {
      check(some);
    }
    if (faults.isEmpty()) {
      more();
    }
    return faults;
  }

  private void check(List<SignedHead> some) {
    Map<Long, List<Leaf>> leaves = new HashMap<>();
    holdings
        .leaves(counter + 1, some.get(some.size() - 1).head().counter())
        .forEach(l -> leaves.computeIfAbsent(l.counter(), c -> new ArrayList<>()).add(l.leaf()));
    for (SignedHead signed : some) {
      check(signed, leaves.getOrDefault(signed.head().counter(), List.of()));
      if (!faults.isEmpty()) {
        return;
      }
    }
  }

  private void check(SignedHead signed, List<Leaf> leaves) {
    Head head = signed.head();
    counter++;
    if (head.counter() != counter) {
      fault(Fault.Kind.HEAD, "is missing; the next one there is is signed head " + head.counter());
    } else if (!head.partnership().equals(holdings.partnership())) {
      fault(Fault.Kind.HEAD, "is one of another partnership");
    } else if (!head.previous().equals(previous)) {
      fault(Fault.Kind.HEAD, "does not follow the one before it");
    } else if (!Optional.ofNullable(keys.get(head.key()))
        .map(key -> key.signed(signed))
        .orElse(false)) {
      fault(Fault.Kind.SIGNATURE, "is not signed by a key that is known");
    } else {
      leaves.forEach(tree::put);
      if (!tree.root().equals(head.root())
          || tree.size() != head.leaves()
          || tree.entries() != head.entries()) {
        fault(Fault.Kind.HEAD, "does not follow from what is kept beside it of each journal");
      }
      if (faults.isEmpty()) {
        outside.differs(signed).ifPresent(this::differs);
      }
      previous = head.hash();
      newest = Optional.of(signed);
    }
  }

  /** Detects heads that exist externally but were removed from the database. */
  private void more() {
    long outThere = outside.last();
    if (outThere > counter) {
      counter++;
      differs("is missing in the database; outside it there are heads up to " + outThere);
      counter--;
    }
  }

  private void differs(String says) {
    if (differs.isEmpty()) {
      differs =
          Optional.of(new Fault(Fault.Kind.OUTSIDE, "Signed head " + counter, counter, says + "."));
    }
  }

  /**
   * Returns whether the newest head's key is known outside the database. An attacker with write
   * access to the database could add their own key there.
   */
  boolean isVouchedFor() {
    return newest.map(it -> outside.knowsKey(it.head().key())).orElse(false);
  }

  /** Returns the external heads that are missing from the database, in the order they were lost. */
  List<Outside.Lost> lost() {
    return differs.map(first -> outside.lostAfter(first.place() - 1)).orElseGet(outside::lost);
  }

  /** Returns the violation for a mismatch between the external copy and the database. */
  Fault differing(Outside.Lost heads) {
    return differs.orElseGet(
        () ->
            new Fault(
                Fault.Kind.OUTSIDE,
                "Signed head " + (heads.kept() + 1),
                heads.kept() + 1,
                "was replaced, and no signed entry says that the database was restored."));
  }

  private void fault(Fault.Kind kind, String says) {
    if (faults.isEmpty()) {
      faults.add(new Fault(kind, "Signed head " + counter, counter, says + "."));
    }
  }

  LeafTree tree() {
    return tree;
  }

  Optional<SignedHead> newest() {
    return newest;
  }

  long count() {
    return counter;
  }
}
