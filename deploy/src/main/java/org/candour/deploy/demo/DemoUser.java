package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.PersonCommand;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * A demo user and their roles in one partnership.
 *
 * @param listedAs how the first page describes a person with no post or seat until they are seeded
 */
record DemoUser(
    PartnershipId partnership,
    PersonId person,
    String name,
    List<InitialAppointment> holds,
    String listedAs) {
  private static final List<DemoUser> BUNDLED = in("people");
  private static final List<DemoUser> FICTIONAL = in("fictional");

  /** Ofcom reserves numbers that start with 01632 960 for fiction. */
  private static final int FIRST_TELEPHONE_LINE = 101;

  DemoUser {
    holds = List.copyOf(holds);
  }

  /** Returns the users of the bundled partnerships, in data file order. */
  static List<DemoUser> all() {
    return BUNDLED;
  }

  /** Returns the users of the fictional partnerships. */
  static List<DemoUser> fictional() {
    return FICTIONAL;
  }

  /** Returns the users of the bundled partnerships, then those of the fictional ones. */
  static Stream<DemoUser> everyone() {
    return Stream.concat(BUNDLED.stream(), FICTIONAL.stream());
  }

  /** Returns the partnerships of these users, in order. */
  static List<PartnershipId> partnerships(Stream<DemoUser> users) {
    return users.map(DemoUser::partnership).distinct().toList();
  }

  String emailAddress() {
    return person.value() + "@example.org";
  }

  /** Gives the person a number of their own, which is the same in each of their partnerships. */
  PersonCommand.SetContactDetails telephoneCommand() {
    int line = FIRST_TELEPHONE_LINE + everyone().map(DemoUser::person).toList().indexOf(person);
    return new PersonCommand.SetContactDetails(
        person, Optional.of("01632 960 " + line), Optional.empty());
  }

  /** Describes the roles that the user will have once their partnership is seeded. */
  List<String> capacities(Framework framework) {
    if (!listedAs.isEmpty()) {
      return List.of(listedAs);
    }
    return holds.stream().map(role -> describe(role, framework)).distinct().toList();
  }

  private static String describe(InitialAppointment role, Framework framework) {
    String holding = role.holding().orElseThrow();
    if (role.body().isEmpty()) {
      return framework.register().postName(holding);
    }
    String seat =
        role.body()
            .flatMap(framework::body)
            .flatMap(body -> body.seat(holding))
            .orElseThrow()
            .name();
    return role.kind().equals("deputy") ? "Deputy: " + seat : seat;
  }

  private static List<DemoUser> in(String file) {
    List<DemoUser> all = new ArrayList<>();
    for (JsonNode partnership : DemoDataFiles.read(file)) {
      PartnershipId id = new PartnershipId(partnership.path("partnership").asText());
      partnership.path("people").forEach(personNode -> all.add(of(id, personNode)));
    }
    return List.copyOf(all);
  }

  private static DemoUser of(PartnershipId partnership, JsonNode personNode) {
    PersonId person = new PersonId(personNode.path("id").asText());
    String name = personNode.path("name").asText();
    String agency = personNode.path("agency").asText();
    String listedAs = personNode.path("listed as").asText();
    if (agency.isEmpty()) {
      return new DemoUser(partnership, person, name, List.of(), listedAs);
    }
    Map<String, Value> declared = new HashMap<>();
    personNode
        .path("declares")
        .forEachEntry((id, answer) -> declared.put(id, new Value.YesNo(answer.asBoolean())));
    List<InitialAppointment> roles = new ArrayList<>();
    for (String kind : List.of("post", "seat", "deputy")) {
      for (JsonNode held : personNode.path(kind.equals("deputy") ? "deputises for" : kind + "s")) {
        String[] path = held.asText().split("/", 2); // a post, or body/seat
        Optional<String> body = path.length == 2 ? Optional.of(path[0]) : Optional.empty();
        Optional<String> holding = Optional.of(path[path.length - 1]);
        roles.add(new InitialAppointment(person, name, agency, kind, body, holding, declared));
      }
    }
    InitialAppointment contact =
        new InitialAppointment(
            person, name, agency, "agency", Optional.empty(), Optional.empty(), Map.of());
    return new DemoUser(
        partnership, person, name, roles.isEmpty() ? List.of(contact) : roles, listedAs);
  }
}
