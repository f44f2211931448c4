package org.candour.application.people.admin;

import java.util.Set;
import org.candour.application.common.policytext.PolicyTemplate;

/**
 * A request to create a partnership.
 *
 * @param region the region whose bank holidays are non-working days
 * @param template the id of the template to start from; empty if {@code covers} chooses it
 * @param covers the ids of the template's parts; empty if {@code template} chooses them
 * @param first the first administrator
 */
public record NewPartnership(
    String name, String region, String template, Set<String> covers, FirstAdministrator first) {
  public NewPartnership {
    covers = Set.copyOf(covers);
  }

  public NewPartnership(String name, String region, String template, FirstAdministrator first) {
    this(name, region, template, Set.of(), first);
  }

  /** Whether the request asks for this template, by its id or else by its parts. */
  boolean chooses(PolicyTemplate candidate) {
    return template.isEmpty() ? candidate.coversExactly(covers) : candidate.id().equals(template);
  }

  /**
   * A partnership's first administrator, who appoints all other users.
   *
   * @param agency their employer
   * @param post their post in the business unit
   */
  public record FirstAdministrator(String name, String agency, String post) {}
}
