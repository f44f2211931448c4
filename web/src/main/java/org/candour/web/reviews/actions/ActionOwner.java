package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.form.Question.Pick;

/**
 * An action's owner as encoded in one form field: an agency, or a person in that agency.
 *
 * @param agency empty if nothing was selected
 */
record ActionOwner(String agency, Optional<PersonId> person) {

  /** Parses {@code police} or {@code police/mo}. */
  static ActionOwner parse(String sent) {
    int end = sent.indexOf('/');
    return end < 0
        ? new ActionOwner(sent, Optional.empty())
        : new ActionOwner(sent.substring(0, end), PersonId.of(sent.substring(end + 1)));
  }

  /** Encodes an owner as a form value. */
  static String code(String agency, Optional<PersonId> person) {
    return agency + person.map(personId -> "/" + personId.value()).orElse("");
  }

  /** An option group: an agency and its people. */
  public record Group(String label, List<Pick> picks) {}

  /** Returns all owner options, grouped by agency. */
  static List<Group> groups(List<AgencyRepresentatives> agencies, String picked) {
    return agencies.stream()
        .map(agencyRepresentatives -> group(agencyRepresentatives, picked))
        .toList();
  }

  private static Group group(AgencyRepresentatives agencyRepresentatives, String picked) {
    List<Pick> picks = new ArrayList<>();
    picks.add(pick(agencyRepresentatives.agency(), agencyRepresentatives.name(), picked));
    Stream.concat(agencyRepresentatives.named().stream(), agencyRepresentatives.others().stream())
        .forEach(
            representative ->
                picks.add(
                    pick(
                        agencyRepresentatives.agency() + "/" + representative.person(),
                        representative.name() + ", " + agencyRepresentatives.name(),
                        picked)));
    return new Group(agencyRepresentatives.name(), picks);
  }

  private static Pick pick(String value, String label, String picked) {
    return new Pick(value, label, value.equals(picked));
  }
}
