package org.candour.application.people.admin;

/**
 * A request to create a partnership.
 *
 * @param region the region whose bank holidays are non-working days
 * @param template the framework template to start from
 * @param first the first administrator
 */
public record NewPartnership(
    String name, String region, String template, FirstAdministrator first) {

  /**
   * A partnership's first administrator, who appoints all other users.
   *
   * @param agency their employer
   * @param post their post in the business unit
   */
  public record FirstAdministrator(String name, String agency, String post) {}
}
