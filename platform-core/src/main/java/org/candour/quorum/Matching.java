package org.candour.quorum;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns each party its own representative where possible, by bipartite matching with augmenting
 * paths. A person who belongs to two parties represents whichever leaves the fewest unrepresented.
 */
final class Matching {
  private final List<CountedPerson> heads;
  private final Map<Party, CountedPerson> by = new HashMap<>();

  private Matching(List<CountedPerson> heads) {
    this.heads = heads;
  }

  static Matching of(List<CountedPerson> heads, List<Party> parties) {
    Matching matching = new Matching(heads);
    parties.forEach(party -> matching.place(party, new HashSet<>()));
    return matching;
  }

  private boolean place(Party party, Set<CountedPerson> tried) {
    for (CountedPerson head : heads) {
      if (head.is(party) && tried.add(head)) {
        Optional<Party> holder = heldFor(head);
        if (holder.isEmpty() || place(holder.get(), tried)) {
          by.put(party, head);
          return true;
        }
      }
    }
    return false;
  }

  private Optional<Party> heldFor(CountedPerson head) {
    return by.entrySet().stream()
        .filter(e -> e.getValue().equals(head))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the party's assigned representative. */
  Optional<CountedPerson> by(Party party) {
    return Optional.ofNullable(by.get(party));
  }

  /** Returns all attendees from this party who do not represent another. */
  List<CountedPerson> from(Party party) {
    return heads.stream()
        .filter(head -> head.is(party))
        .filter(head -> heldFor(head).map(party::equals).orElse(true))
        .toList();
  }
}
