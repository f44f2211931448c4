package org.candour.web.reviews.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.domain.form.Option;
import org.candour.domain.tenancy.PersonId;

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
  public record Group(String label, List<Option> options) {}

  /** Returns all owner options, grouped by agency. */
  static List<Group> groups(List<AgencyRepresentatives> agencies) {
    return agencies.stream().map(ActionOwner::group).toList();
  }

  private static Group group(AgencyRepresentatives agency) {
    List<Option> options = new ArrayList<>();
    options.add(new Option(agency.agency(), agency.name()));
    Stream.concat(agency.named().stream(), agency.others().stream())
        .map(
            contact ->
                new Option(
                    agency.agency() + "/" + contact.person(),
                    contact.name() + ", " + agency.name()))
        .forEach(options::add);
    return new Group(agency.name(), options);
  }
}
