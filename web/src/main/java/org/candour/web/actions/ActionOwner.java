package org.candour.web.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.tenancy.PersonId;
import org.candour.web.form.Question.Pick;

/**
 * An action's owner as encoded in one form field: an agency, or a person in that agency.
 *
 * @param agency empty if nothing was selected
 */
record ActionOwner(String agency, Optional<PersonId> person) {

  /** Parses {@code police} or {@code police/mo}. */
  static ActionOwner read(String sent) {
    int end = sent.indexOf('/');
    return end < 0
        ? new ActionOwner(sent, Optional.empty())
        : new ActionOwner(sent.substring(0, end), PersonId.of(sent.substring(end + 1)));
  }

  /** Encodes an owner as a form value. */
  static String code(String agency, Optional<PersonId> person) {
    return agency + person.map(who -> "/" + who.value()).orElse("");
  }

  /** An option group: an agency and its people. */
  public record Group(String label, List<Pick> picks) {}

  /** Returns all owner options, grouped by agency. */
  static List<Group> groups(List<AgencyAnswers> agencies, String picked) {
    return agencies.stream().map(its -> group(its, picked)).toList();
  }

  private static Group group(AgencyAnswers its, String picked) {
    List<Pick> picks = new ArrayList<>();
    picks.add(pick(its.agency(), its.name(), picked));
    Stream.concat(its.named().stream(), its.others().stream())
        .forEach(
            one ->
                picks.add(
                    pick(
                        its.agency() + "/" + one.person(),
                        one.name() + ", " + its.name(),
                        picked)));
    return new Group(its.name(), picks);
  }

  private static Pick pick(String value, String label, String picked) {
    return new Pick(value, label, value.equals(picked));
  }
}
