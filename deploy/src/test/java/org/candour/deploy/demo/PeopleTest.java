package org.candour.deploy.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.config.BundledFrameworks;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The demo users")
class PeopleTest {
  @Test
  void have_only_roles_that_their_framework_defines() throws IOException {
    List<String> strangers = new ArrayList<>();
    for (DemoUser demoUser : DemoUser.all()) {
      Framework framework = BundledFrameworks.framework(demoUser.partnership());
      assertFalse(demoUser.holds().isEmpty() && !isAppointedToAReview(demoUser), demoUser.name());
      demoUser.holds().stream()
          .filter(h -> !fits(h, framework))
          .forEach(h -> strangers.add(demoUser.name() + ": " + h.holding().orElse("")));
    }
    assertEquals(List.of(), strangers);
  }

  /** A reviewer has no role until the demonstration appoints them. */
  private static boolean isAppointedToAReview(DemoUser user) throws IOException {
    return Files.readAllLines(
            Path.of("src/main/resources/demonstration", user.partnership().value() + ".yaml"))
        .stream()
        .anyMatch(
            line ->
                line.contains("do: appoint-reviewer")
                    && line.contains("candidate: " + user.name()));
  }

  private static boolean fits(InitialAppointment holder, Framework framework) {
    if (holder.kind().equals("agency")) {
      return holder.agency().startsWith("org-"); // seeding fails if there is no such organisation
    }
    String held = holder.holding().orElse("");
    boolean known =
        holder.kind().equals("post")
            ? framework.posts().containsKey(held)
            : holder
                .body()
                .flatMap(framework::body)
                .flatMap(b -> b.seat(held))
                .filter(s -> s.agency().map(holder.agency()::equals).orElse(true))
                .isPresent();
    return known && framework.agencies().containsKey(holder.agency());
  }

  @Test
  void sit_in_every_body_that_reviews_children_and_adults_alike() {
    PartnershipId both = new PartnershipId("dudley");
    List<InitialAppointment> held =
        DemoUser.all().stream()
            .filter(i -> i.partnership().equals(both))
            .flatMap(i -> i.holds().stream())
            .toList();
    List<String> empty = new ArrayList<>();
    BundledFrameworks.framework(both).bodies().values().stream()
        .map(c -> c.body())
        .filter(b -> b.seats().stream().noneMatch(s -> sits(held, b, s)))
        .forEach(b -> empty.add(b.name()));
    assertEquals(List.of(), empty);
  }

  private static boolean sits(List<InitialAppointment> held, Body body, Seat seat) {
    return held.stream()
        .anyMatch(
            h ->
                h.kind().equals("post")
                    ? h.holding().filter(seat.posts()::contains).isPresent()
                    : h.body().filter(body.id()::equals).isPresent()
                        && h.holding().filter(seat.id()::equals).isPresent());
  }

  @Test
  void have_one_name_each() {
    Set<String> names =
        DemoUser.all().stream()
            .map(i -> i.person() + " " + i.name())
            .collect(Collectors.toCollection(TreeSet::new));
    long people = DemoUser.all().stream().map(DemoUser::person).distinct().count();
    assertEquals(people, names.size());
  }

  @Test
  void have_three_cases_or_more_in_each_partnership() {
    for (PartnershipId partnership : BundledFrameworks.partnerships()) {
      assertTrue(DemoDataFiles.read(partnership.value()).size() >= 3, partnership.value());
    }
  }
}
