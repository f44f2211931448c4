import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;

/**
 * A program of another team, with an address and its headers. Its client passes over a field that it
 * does not know, and stops at a code that it does not know.
 */
abstract class Program implements BiFunction<String, Map<String, String>, Map<String, Object>> {
  /** What the test asks about. */
  final Map<String, Object> seen = new TreeMap<>();

  abstract void run(ApiClient client) throws ApiException;

  @Override
  public final Map<String, Object> apply(String address, Map<String, String> headers) {
    ApiClient client = new ApiClient();
    client.updateBaseUri(address);
    client.setRequestInterceptor(request -> headers.forEach(request::header));
    try {
      run(client);
    } catch (ApiException e) {
      throw new IllegalStateException(e.getCode() + ": " + e.getResponseBody(), e);
    }
    return seen;
  }
}
