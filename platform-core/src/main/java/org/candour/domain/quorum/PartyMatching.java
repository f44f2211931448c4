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
    for (CountedPerson counted : heads) {
      if (counted.belongsTo(party) && tried.add(counted)) {
        Optional<QuorumParty> holder = assignedParty(counted);
        if (holder.isEmpty() || assign(holder.get(), tried)) {
          by.put(party, counted);
          return true;
        }
      }
    }
    return false;
  }

  private Optional<QuorumParty> assignedParty(CountedPerson counted) {
    return by.entrySet().stream()
        .filter(e -> e.getValue().equals(counted))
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
        .filter(counted -> counted.belongsTo(party))
        .filter(counted -> assignedParty(counted).map(party::equals).orElse(true))
        .toList();
  }
}
