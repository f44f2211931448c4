package org.candour.domain.framework;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Post;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;

/**
 * Carries people and open work across when one agency merges into another.
 *
 * <p>Journals cannot be rewritten, so requests and actions keep the former agency's id. From the
 * day of the merger, the successor's people also act for that id, and its people act for the
 * successor. If both were asked for a return, the successor therefore still owes one for each set
 * of records.
 */
public final class Mergers {
  private Mergers() {}

  /**
   * Treats {@code follows} as a merger if it names an agency that an earlier version had and this
   * one lacks.
   *
   * @param versions in order of effective date
   */
  static List<Framework> inferred(List<Framework> versions) {
    Map<String, Agency> earlier = new LinkedHashMap<>();
    List<Framework> all = new ArrayList<>();
    for (Framework version : versions) {
      List<Agency> gone =
          earlier.values().stream().filter(agency -> !version.knowsAgency(agency.id())).toList();
      Map<String, Agency> agencies = new LinkedHashMap<>(version.agencies());
      gone.forEach(former -> agencies.replaceAll((id, agency) -> succeeding(agency, former)));
      all.add(agencies.equals(version.agencies()) ? version : version.withAgencies(agencies));
      earlier.putAll(agencies);
    }
    return List.copyOf(all);
  }

  private static Agency succeeding(Agency agency, Agency former) {
    if (agency
        .follows()
        .filter(name -> name.equalsIgnoreCase(former.name()) || name.equals(former.id()))
        .isEmpty()) {
      return agency;
    }
    Map<String, String> tookOver = new LinkedHashMap<>(agency.tookOver());
    tookOver.putAll(former.tookOver());
    tookOver.put(former.id(), former.name());
    return new Agency(
        agency.id(), agency.name(), agency.tags(), agency.follows(), agency.parent(), tookOver);
  }

  /** Returns the recorded appointments, followed by those that they imply after each merger. */
  public static List<Appointment> appointments(
      FrameworkHistory history, List<Appointment> recorded) {
    Set<Appointment> implied = new LinkedHashSet<>();
    List<Framework> versions = history.versions();
    for (int i = 0; i < versions.size(); i++) {
      Framework version = versions.get(i);
      Optional<LocalDate> last =
          i + 1 < versions.size()
              ? Optional.of(versions.get(i + 1).inForceFrom().minusDays(1))
              : Optional.empty();
      for (Agency successor : version.policyAgencies()) {
        Set<String> predecessors = new LinkedHashSet<>(successor.tookOver().keySet());
        predecessors.removeAll(version.agencies().keySet());
        for (Appointment held : predecessors.isEmpty() ? List.<Appointment>of() : recorded) {
          if (predecessors.contains(held.agency()) || held.agency().equals(successor.id())) {
            Stream.concat(Stream.of(successor.id()), predecessors.stream())
                .filter(agency -> !agency.equals(held.agency()))
                .flatMap(agency -> at(agency, held, version, last).stream())
                .forEach(implied::add);
          }
        }
      }
    }
    return Stream.concat(recorded.stream(), implied.stream()).toList();
  }

  /**
   * Returns an appointment as held at another agency while a version is in force. Every role moves
   * to the successor. Only the contact's role is mirrored at a former agency.
   */
  private static Optional<Appointment> at(
      String agency, Appointment held, Framework version, Optional<LocalDate> last) {
    LocalDate from =
        held.from().isAfter(version.inForceFrom()) ? held.from() : version.inForceFrom();
    Optional<LocalDate> until =
        Stream.concat(held.until().stream(), last.stream()).min(Comparator.naturalOrder());
    boolean contact =
        held.holding() instanceof HoldsPost holds
            && version.register().post(holds.post()).filter(Post::inEvery).isPresent();
    boolean keepsRole =
        contact
            || (version.agencies().containsKey(agency) && !(held.holding() instanceof WorksFor));
    if (until.filter(from::isAfter).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new Appointment(
            held.person(),
            agency,
            keepsRole ? held.holding() : new WorksFor(agency),
            from,
            until,
            held.left().filter(moment -> until.equals(held.until()))));
  }
}
