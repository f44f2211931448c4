package org.candour.web.common.filter;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves stylesheets, scripts and images from {@code static} on the classpath. Any other file type
 * is not found.
 */
@WebServlet(urlPatterns = "/static/*")
public class StaticFileServlet extends HttpServlet {
  private static final long serialVersionUID = 1;
  private static final Pattern NAME =
      Pattern.compile("(/[a-z0-9-]+)*/[a-z0-9-]+(\\.min)?\\.[a-z]+");
  private static final Map<String, String> TYPES =
      Map.of(
          "css", "text/css;charset=UTF-8",
          "js", "text/javascript;charset=UTF-8",
          "svg", "image/svg+xml",
          "png", "image/png");

  /** The one stylesheet that pages load, joined from its sources to save a request for each. */
  private static final String STYLESHEET = "/candour.css";

  private static final List<String> STYLESHEET_SOURCES =
      List.of(
          "base",
          "components",
          "forms",
          "charts",
          "layout",
          "case",
          "log",
          "waiting",
          "home",
          "scrutiny",
          "returns",
          "imports",
          "underway",
          "history",
          "learning",
          "documents",
          "family",
          "report",
          "commission",
          "audit",
          "meetings",
          "publication",
          "pathway",
          "policy",
          "help",
          "sign-in",
          "phone",
          "print");

  private final transient Map<String, byte[]> cache = new ConcurrentHashMap<>();

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String path = request.getPathInfo();
    byte[] file = path != null && NAME.matcher(path).matches() ? file(path) : null;
    if (file == null) {
      response.sendError(HttpServletResponse.SC_NOT_FOUND);
    } else {
      send(
          file, TYPES.getOrDefault(extension(path), "application/octet-stream"), request, response);
    }
  }

  private static void send(
      byte[] file, String type, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String etag = "\"" + Integer.toHexString(Arrays.hashCode(file)) + "-" + file.length + "\"";
    response.setHeader("Cache-Control", "public, max-age=3600");
    response.setHeader("ETag", etag);
    if (etag.equals(request.getHeader("If-None-Match"))) {
      response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
      return;
    }
    response.setContentType(type);
    response.setContentLength(file.length);
    response.getOutputStream().write(file);
  }

  private byte @Nullable [] file(String path) throws IOException {
    byte[] known = cache.get(path);
    if (known != null || !TYPES.containsKey(extension(path))) {
      return known;
    }
    byte[] read = path.equals(STYLESHEET) ? stylesheet() : resource(path);
    if (read != null) {
      cache.put(path, read);
    }
    return read;
  }

  private static byte[] stylesheet() throws IOException {
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    for (String source : STYLESHEET_SOURCES) {
      joined.write(Objects.requireNonNull(resource("/" + source + ".css"), source));
    }
    return joined.toByteArray();
  }

  private static byte @Nullable [] resource(String path) throws IOException {
    try (InputStream in = StaticFileServlet.class.getResourceAsStream("/static" + path)) {
      return in == null ? null : in.readAllBytes();
    }
  }

  private static String extension(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }
}
