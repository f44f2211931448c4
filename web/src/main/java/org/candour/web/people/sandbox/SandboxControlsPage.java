package org.candour.web.people.sandbox;

import java.util.List;
import org.candour.application.people.sandbox.SandboxState;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.Urls;

/**
 * View model of the controls inside a sandbox: its clock, and the people whom the user can act as.
 */
public record SandboxControlsPage(
    String here, String work, String out, boolean plays, List<Persona> people) {
  public SandboxControlsPage {
    people = List.copyOf(people);
  }

  /** A person whom the user can act as. */
  public record Persona(String id, String name, boolean mine) {}

  static SandboxControlsPage of(SandboxState state, String base) {
    String currentPersona = state.plays().map(PersonId::value).orElse("");
    return new SandboxControlsPage(
        base + "/sandbox",
        base + "/work",
        Urls.of("p", state.whose().value(), "work"),
        !currentPersona.isEmpty(),
        state.people().stream()
            .map(
                personRow ->
                    new Persona(
                        personRow.person().value(),
                        personRow.name(),
                        personRow.person().value().equals(currentPersona)))
            .toList());
  }
}
