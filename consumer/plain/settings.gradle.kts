rootProject.name = "greeting-operator"
