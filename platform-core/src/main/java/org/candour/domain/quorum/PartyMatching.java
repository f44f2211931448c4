package org.candour.domain.quorum;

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
final class PartyMatching {
  private final List<CountedPerson> heads;
  private final Map<QuorumParty, CountedPerson> by = new HashMap<>();

  private PartyMatching(List<CountedPerson> heads) {
    this.heads = heads;
  }

  static PartyMatching of(List<CountedPerson> heads, List<QuorumParty> parties) {
    PartyMatching matching = new PartyMatching(heads);
    parties.forEach(party -> matching.assign(party, new HashSet<>()));
    return matching;
  }

  private boolean assign(QuorumParty party, Set<CountedPerson> tried) {
    for (CountedPerson head : heads) {
      if (head.belongsTo(party) && tried.add(head)) {
        Optional<QuorumParty> holder = assignedParty(head);
        if (holder.isEmpty() || assign(holder.get(), tried)) {
          by.put(party, head);
          return true;
        }
      }
    }
    return false;
  }

  private Optional<QuorumParty> assignedParty(CountedPerson head) {
    return by.entrySet().stream()
        .filter(e -> e.getValue().equals(head))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the party's assigned representative. */
  Optional<CountedPerson> by(QuorumParty party) {
    return Optional.ofNullable(by.get(party));
  }

  /** Returns all attendees from this party who do not represent another. */
  List<CountedPerson> attendeesFrom(QuorumParty party) {
    return heads.stream()
        .filter(head -> head.belongsTo(party))
        .filter(head -> assignedParty(head).map(party::equals).orElse(true))
        .toList();
  }
}
