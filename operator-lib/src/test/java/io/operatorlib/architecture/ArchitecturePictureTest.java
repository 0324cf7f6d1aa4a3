package io.operatorlib.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.operatorlib.architecture.LayersTest.CLASSES;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import io.operatorlib.Observed;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import testsupport.StaticCheck;

/** The picture of the layers in the manual's page on the architecture shows the library as it is. */
@StaticCheck
class ArchitecturePictureTest {
    private final Map<String, String> boxByName = new HashMap<>();
    private Document picture;

    @BeforeEach
    void readPicture() throws Exception {
        picture = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new File("../docs/pictures/layers.svg"));
        for (Element line : find("//text[@class='name']")) {
            for (String name : line.getTextContent().split(", ?")) {
                boxByName.put("io.operatorlib." + name, ((Element) line.getParentNode()).getAttribute("id"));
            }
        }
    }

    @Test
    void eachNameInABoxIsAClassOrAPackage() {
        assertThat(boxByName.keySet())
                .isNotEmpty()
                .allMatch(name -> CLASSES.contain(name) || CLASSES.containPackage(name));
    }

    @Test
    void theArrowsAreExactlyTheDependenciesBetweenTheBoxes() throws Exception {
        var dependencies = new TreeSet<String>();
        for (JavaClass type : CLASSES) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                findBox(type)
                        .ifPresent(from -> findBox(dependency.getTargetClass())
                                .filter(to -> !to.equals(from))
                                .ifPresent(to -> dependencies.add(from + " uses " + to)));
            }
        }

        assertThat(find("//path[@data-from]"))
                .map(arrow -> arrow.getAttribute("data-from") + " uses " + arrow.getAttribute("data-to"))
                .containsExactlyInAnyOrderElementsOf(dependencies);
    }

    /** This also covers the classes that the picture does not name, so no value can reach the engine through one of them. */
    @Test
    void onlyTheEntryPointsUseTheEngine() {
        noClasses()
                .that(describe("are no entry points", type -> !isIn("entry", type) && !isIn("engine", type)))
                .should()
                .dependOnClassesThat(describe("belong to the engine", type -> isIn("engine", type)))
                .check(CLASSES);
    }

    @Test
    void ofTheValuesOnlyObservedKnowsAnEntryPoint() {
        noClasses()
                .that(describe("are values", type -> isIn("values", type) && !type.isEquivalentTo(Observed.class)))
                .should()
                .dependOnClassesThat(describe("are entry points", type -> isIn("entry", type)))
                .check(CLASSES);
    }

    private boolean isIn(String box, JavaClass type) {
        return findBox(type).equals(Optional.of(box));
    }

    /** A box has the nested classes and the subpackages of what it names, and the classes that Immutables generates for it. */
    private Optional<String> findBox(JavaClass type) {
        String name = type.getName().replace(".Immutable", ".").replace('$', '.') + ".";
        return boxByName.entrySet().stream()
                .filter(entry -> name.startsWith(entry.getKey() + "."))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private List<Element> find(String path) throws Exception {
        var nodes = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, picture, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> (Element) nodes.item(i))
                .toList();
    }
}
