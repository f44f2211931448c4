package org.candour.application.common.policytext;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.candour.domain.framework.Framework;

/**
 * A framework that a new partnership can start from.
 *
 * @param parts what it covers
 * @param reader reads its framework, which takes a second, so a list of templates does not
 */
public record PolicyTemplate(String id, String name, List<Part> parts, Supplier<Framework> reader) {
  /** An area of work that a partnership may cover, with one sentence on what that includes. */
  public record Part(String id, String name, String message) {}

  public PolicyTemplate {
    parts = List.copyOf(parts);
  }

  /** Returns the framework before any partnership's details are filled in. */
  public Framework framework() {
    return reader.get();
  }

  /** Says what the template includes. */
  public String message() {
    return parts.stream().map(Part::message).collect(Collectors.joining(" "));
  }

  public boolean coversExactly(Set<String> partIds) {
    return parts.stream().map(Part::id).collect(Collectors.toSet()).equals(partIds);
  }
}
