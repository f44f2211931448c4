package org.candour.persistence.jpa;

import com.mysql.cj.jdbc.MysqlDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A data source that fails over between the hosts in a JDBC URL. It stays on the last host used, or
 * moves to the next that is reachable and writable.
 *
 * <p>The driver's own failover stays on a host that is read-only or cut off from its cluster, and
 * switches hosts in the middle of a request.
 */
public final class FailoverDataSource extends MysqlDataSource {
  private static final long serialVersionUID = 1L;

  /** The default login timeout in seconds. A connection pool sets a shorter one. */
  private static final int LOGIN_TIMEOUT_SECONDS = 10;

  /**
   * Matches a comma-separated host list with optional ports. Other syntaxes are left to the driver.
   */
  private static final Pattern MULTI_HOST_URL =
      Pattern.compile("(jdbc:mysql://)([^/?()]+,[^/?()]+)(.*)");

  static {
    if (DriverManager.getLoginTimeout() == 0) {
      DriverManager.setLoginTimeout(LOGIN_TIMEOUT_SECONDS);
    }
  }

  /** The index of the host last used. */
  private volatile int current;

  /** Creates a data source for a URL that already has the required settings. */
  public FailoverDataSource(String url, String user, String password) {
    setUrl(url);
    setUser(user);
    setPassword(password);
  }

  /** Opens a single connection, adding any required settings to the URL. */
  public static Connection connect(String url, String user, String password) throws SQLException {
    return new FailoverDataSource(JdbcUrl.complete(url), user, password).getConnection();
  }

  /** Splits a multi-host URL into one URL per host. */
  static List<String> splitByHost(String url) {
    Matcher several = MULTI_HOST_URL.matcher(url);
    return several.matches()
        ? Stream.of(several.group(2).split(","))
            .map(server -> several.group(1) + server + several.group(3))
            .toList()
        : List.of(url);
  }

  @Override
  protected Connection getConnection(Properties user) throws SQLException {
    List<String> all = splitByHost(getUrl());
    if (all.size() == 1) {
      return mysqlDriver.connect(all.get(0), user);
    }
    SQLException lastFailure =
        new SQLTransientConnectionException("none of the servers that are named can be written to");
    int first = current;
    for (int i = first; i < first + all.size(); i++) {
      int index = i % all.size();
      try {
        Connection connection = mysqlDriver.connect(all.get(index), user);
        if (writable(connection)) {
          current = index;
          return connection;
        }
        connection.close();
      } catch (SQLException e) {
        lastFailure = e;
      }
    }
    throw lastFailure;
  }

  /**
   * Returns whether the server accepts writes. A cluster node is ready while it can see a majority.
   */
  private static boolean writable(Connection connection) {
    try {
      return !queryReturns(connection, "show global variables like 'read_only'", "ON")
          && (!queryReturns(connection, "show global variables like 'wsrep_on'", "ON")
              || queryReturns(connection, "show global status like 'wsrep_ready'", "ON"));
    } catch (SQLException e) {
      return false;
    }
  }

  private static boolean queryReturns(Connection connection, String question, String answer)
      throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(question)) {
      return row.next() && row.getString(2).equals(answer);
    }
  }

  /** Sets the timeout for the pool. It is global, because the driver has only one. */
  @Override
  public void setLoginTimeout(int seconds) {
    DriverManager.setLoginTimeout(seconds);
  }

  @Override
  public int getLoginTimeout() {
    return DriverManager.getLoginTimeout();
  }
}
