package org.candour.web.sandbox;

import java.util.List;
import org.candour.operating.sandbox.SandboxState;
import org.candour.tenancy.PersonId;
import org.candour.web.shared.Addresses;

/**
 * View model of the controls inside a sandbox: its clock, and the people whom the user can act as.
 */
public record InsidePage(String here, String work, String out, boolean plays, List<Part> people) {
  public InsidePage {
    people = List.copyOf(people);
  }

  /** A person whom the user can act as. */
  public record Part(String id, String name, boolean mine) {}

  static InsidePage of(SandboxState state, String base) {
    String mine = state.plays().map(PersonId::value).orElse("");
    return new InsidePage(
        base + "/sandbox",
        base + "/work",
        Addresses.of("p", state.whose().value(), "work"),
        !mine.isEmpty(),
        state.people().stream()
            .map(
                one ->
                    new Part(one.person().value(), one.name(), one.person().value().equals(mine)))
            .toList());
  }
}
