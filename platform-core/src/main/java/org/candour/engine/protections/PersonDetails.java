package org.candour.engine.protections;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.engine.protections.WarnedAddresses.Detail;

/** A case's answers of one kind about its people, such as their addresses, in the order given. */
final class PersonDetails {
  private final List<Detail> all;
  private final List<Detail> present;
  private final Map<String, List<Detail>> byMember;

  PersonDetails(List<Detail> all) {
    this.all = List.copyOf(all);
    this.present = latest(all, Long.MAX_VALUE).toList();
    this.byMember = all.stream().collect(Collectors.groupingBy(Detail::member));
  }

  List<Detail> all() {
    return all;
  }

  /** Returns everyone's latest answers. */
  List<Detail> present() {
    return present;
  }

  List<Detail> of(String member) {
    return byMember.getOrDefault(member, List.of());
  }

  /** Returns one person's latest answer to each question, as things stood at an entry. */
  Stream<Detail> of(String member, long asAt) {
    return latest(of(member), asAt);
  }

  private static Stream<Detail> latest(List<Detail> details, long asAt) {
    Map<List<String>, Detail> latest = new LinkedHashMap<>();
    for (Detail detail : details) {
      if (detail.answer().place() <= asAt) {
        latest.put(List.of(detail.member(), detail.answer().field()), detail);
      }
    }
    return latest.values().stream();
  }
}
