package org.candour.deploy.database;

/** A JDBC URL with a user name and password. {@code toString} omits the URL and password. */
public record DatabaseLogin(String url, String user, String password) {
  @Override
  public String toString() {
    return user + " at a database";
  }
}
