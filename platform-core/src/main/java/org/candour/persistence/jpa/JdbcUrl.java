package org.candour.persistence.jpa;

import java.util.LinkedHashMap;
import java.util.Map;

/** Adds the settings that the store needs to a JDBC URL. */
public final class JdbcUrl {
  /**
   * The required driver settings. Without the time zone settings, timestamps are stored hours off
   * even though they read back correctly. With the system key store, the driver would present the
   * application server's certificate, and MySQL would close the connection.
   */
  public static final Map<String, String> SETTINGS = settings();

  private JdbcUrl() {}

  private static Map<String, String> settings() {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("characterEncoding", "UTF-8");
    settings.put("connectionTimeZone", "UTC");
    settings.put("forceConnectionTimeZoneToSession", "true");
    settings.put("preserveInstants", "true");
    settings.put("rewriteBatchedStatements", "true");
    settings.put("cachePrepStmts", "true");
    // prepare each statement once per connection; the default limit would not cache long ones
    settings.put("useServerPrepStmts", "true");
    settings.put("prepStmtCacheSize", "250");
    settings.put("prepStmtCacheSqlLimit", "8192");
    settings.put("useLocalSessionState", "true");
    // a plain buffer; reading ahead costs an extra system call for each read
    settings.put("useReadAheadInput", "false");
    settings.put("useUnbufferedInput", "false");
    // the server bundles OpenTelemetry, so the driver would build an unused span for each call
    settings.put("openTelemetry", "DISABLED");
    settings.put("maintainTimeStats", "false"); // reads the clock for every row
    settings.put("fallbackToSystemKeyStore", "false");
    // for multi-host URLs in a syntax that NamedServers leaves to the driver
    settings.put("failOverReadOnly", "false");
    settings.put("retriesAllDown", "4");
    settings.put("logger", "com.mysql.cj.log.NullLogger");
    return settings;
  }

  /** Adds every required setting that the URL lacks. */
  public static String complete(String url) {
    return with(url, SETTINGS);
  }

  /** Adds each of these settings unless the URL already has it. */
  public static String with(String url, Map<String, String> settings) {
    StringBuilder complete = new StringBuilder(url);
    settings.forEach(
        (name, value) -> {
          if (!url.contains("?" + name + "=") && !url.contains("&" + name + "=")) {
            complete.append(complete.indexOf("?") < 0 ? '?' : '&').append(name);
            complete.append('=').append(value);
          }
        });
    return complete.toString();
  }

  /** Adds a session variable unless the URL already sets it. */
  public static String withVariable(String url, String name, String value) {
    String settings = "sessionVariables=";
    if (url.contains(name + "=")) {
      return url;
    }
    if (url.contains(settings)) {
      return url.replace(settings, settings + name + "=" + value + ",");
    }
    return url + (url.contains("?") ? "&" : "?") + settings + name + "=" + value;
  }

  /** Removes the database name from the URL. */
  public static String withoutDatabase(String url) {
    return url.replaceFirst("^(jdbc:mysql:[^?]*//[^/?]*/)[^?]*", "$1");
  }
}
