package org.candour.deploy.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The release and the commit that this installation was built from. */
public record BuildInfo(String version, String commit) {
  private static final String UNKNOWN = "unknown";

  public static BuildInfo ofThisBuild() {
    Properties properties = new Properties();
    try (InputStream in = BuildInfo.class.getResourceAsStream("build.properties")) {
      if (in != null) {
        properties.load(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String commit = properties.getProperty("commit", "");
    return new BuildInfo(
        properties.getProperty("version", UNKNOWN), commit.matches("[0-9a-f]+") ? commit : UNKNOWN);
  }

  public String describe() {
    return "Candour " + version + " (commit " + commit + ")";
  }
}
